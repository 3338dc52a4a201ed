package io.systole.cib.history;

import com.google.common.base.Ascii;
import io.systole.kernel.NodeName;

/**
 * A step that a recovery in progress must still take, even after a new plan or under a new DC.
 *
 * @param resource the id under which nodes know the resource; for a notification, the id of the
 *     instance
 * @param node the node's name in lower case
 * @param lastCall the transition key of the resource's latest operation when the step was planned,
 *     or empty. The DC uses the key to recognize operations that ran afterward
 * @param grounds a digest of the facts behind the recovery, so that the DC notices when they
 *     change. Empty if the step is due in any case, such as a notification or a fencing
 */
public record Duty(String resource, NodeName node, Kind task, String lastCall, String grounds) {

  public enum Kind {
    DEMOTE,
    STOP,
    START,
    PROMOTE,
    /** The resource must leave or reach this node by live migration, not by a stop or start. */
    MIGRATE,
    /** A primary's node was fenced. The other instances must be notified as for a demotion. */
    NOTIFY_DEMOTE,
    /** An instance's node was fenced. The other instances must be notified as for a stop. */
    NOTIFY_STOP,
    /** The resource is the virtual machine of a guest node, and must stop to fence that node. */
    FENCE,
    /** The DC must clear the resource's fail count after the resource has stopped. */
    CLEAR,
    /**
     * The primary must eventually be demoted in an orderly way. If the instance disappears first,
     * the DC treats it as failed. Only clones with {@code hold-failed-primary} get this duty.
     */
    RESIGN,
    /**
     * A primary has failed, and its clone has the option {@code hold-failed-primary}. The DC must
     * still add a constraint that bans the clone from this node.
     */
    HOLD,
    /** The duty to plan once more after the other duties are done, to find leftover work. */
    REVIEW;

    /** The kind as written in the ledger, such as {@code stop} or {@code notify-stop}. */
    public String word() {
      return Ascii.toLowerCase(name()).replace('_', '-');
    }

    public boolean notifies() {
      return this == NOTIFY_DEMOTE || this == NOTIFY_STOP;
    }
  }

  public Duty {
    node = Claim.spelling(node);
  }

  public String id() {
    return id(resource, task.word(), node.value());
  }

  public static String id(String resource, String task, String node) {
    return resource + "_" + task + "_" + NodeName.key(node);
  }

  public Duty on(String otherGrounds) {
    return new Duty(resource, node, task, lastCall, otherGrounds);
  }
}
