package io.systole.cib.history;

import com.google.common.base.Ascii;
import io.systole.kernel.NodeName;

/**
 * A step that a recovery in progress must still take, even after a new plan or under a new DC.
 *
 * @param resource the id under which nodes know the resource; for a notification, the id of the
 *     instance
 * @param node the node's name in lower case
 * @param lastCall for a stop or demotion, the transition key of the instance's latest operation at
 *     the time of planning. That operation may still be running
 * @param grounds a digest of the facts on which the recovery was planned. Empty if the step is due
 *     even when those facts change: a notification, a fencing, a clean-up, the ban of a failed
 *     primary, or the final check of a whole plan
 */
public record Duty(String resource, NodeName node, Kind task, String lastCall, String grounds) {

  public enum Kind {
    DEMOTE,
    STOP,
    START,
    PROMOTE,
    /** The resource must leave or reach this node by live migration, not by a stop or start. */
    MIGRATE,
    /** A fencing has demoted a clone instance, and the other instances must be notified. */
    NOTIFY_DEMOTE,
    /** A fencing has stopped a clone instance, and the other instances must be notified. */
    NOTIFY_STOP,
    /** The resource is the virtual machine of a guest node, and must stop to fence that node. */
    FENCE,
    /** The resource's fail count must be cleared once the resource has stopped. */
    CLEAR,
    /** A primary with {@code hold-failed-primary} must still complete a successful demotion. */
    RESIGN,
    /**
     * An instance with {@code hold-failed-primary} has failed. The constraint that bans it from
     * this node must still be added to the configuration.
     */
    HOLD,
    /** When all other duties are done, the DC must plan again to check the recovery's result. */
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
