package io.systole.cib.history;

import com.google.common.base.Ascii;
import io.systole.kernel.NodeName;

/**
 * A step that a recovery still owes. A duty outlasts the plan and the DC.
 *
 * @param resource the id under which nodes know the resource; for a notification, the id of the
 *     instance
 * @param node the node's name in lower case
 * @param lastCall for a stop or demotion, the transition key of the instance's last call when the
 *     step was planned. That call may still run
 * @param grounds the digest of the facts that the recovery was planned for; empty for a
 *     notification, a fencing, a clean-up, a hold or the review of a whole plan, which are owed
 *     whatever happens
 */
public record Duty(String resource, NodeName node, Kind task, String lastCall, String grounds) {

  /** The kind of step. */
  public enum Kind {
    DEMOTE,
    STOP,
    START,
    PROMOTE,
    /** The stop or start on this node is a live migration. */
    MIGRATE,
    /** The other instances must be notified that a fencing has demoted this instance. */
    NOTIFY_DEMOTE,
    /** The other instances must be notified that a fencing has stopped this instance. */
    NOTIFY_STOP,
    /** A guest node must be fenced by stopping this resource, its virtual machine. */
    FENCE,
    /** The fail count is cleared once the resource has stopped. */
    CLEAR,
    /** A promoted instance with {@code hold-failed-primary} owes an orderly demotion. */
    RESIGN,
    /** An instance with {@code hold-failed-primary} has failed, and its hold is not stored yet. */
    HOLD,
    /** After all steps, a fresh plan has to check the result. */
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

  /** The id of the duty, made of resource, task and node. */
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
