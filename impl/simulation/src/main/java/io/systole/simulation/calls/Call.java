package io.systole.simulation.calls;

import com.google.common.base.Splitter;
import java.util.List;
import java.util.Map;

/**
 * One run of a resource agent or a fence agent.
 *
 * @param host the cluster node that has called the agent; it differs from a remote {@code node}
 * @param resource for a fencing, its target
 * @param action the agent's action, or {@code probe}, {@code fence}, {@code pre-start} and so on
 * @param parameters as the agent received them
 */
public record Call(
    String node,
    String host,
    String resource,
    String action,
    Map<String, String> parameters,
    Span span,
    Result result) {

  /** The ways in which a call ends. */
  public enum Result {
    RUNNING,
    OK,
    PROMOTED,
    NOT_RUNNING,
    FAILED,
    /** The agent was killed, or its node lost power. */
    INTERRUPTED
  }

  public Call ended(long moment, Result how) {
    return new Call(node, host, resource, action, parameters, new Span(begin(), moment), how);
  }

  public long begin() {
    return span.from();
  }

  public long end() {
    return span.until();
  }

  public boolean is(String... actions) {
    for (String one : actions) {
      if (one.equals(action)) {
        return true;
      }
    }
    return false;
  }

  public boolean isNotification() {
    return action.startsWith("pre-") || action.startsWith("post-");
  }

  /** The node to which a migration leads. */
  public String target() {
    return meta("migrate_target");
  }

  boolean changesState() {
    return !is("monitor", "probe", "fence") && !isNotification();
  }

  boolean succeeded() {
    return result == Result.OK || result == Result.PROMOTED;
  }

  boolean isRemote() {
    return !node.equals(host);
  }

  /** The operation that a notification is about. */
  String announced() {
    return action.substring(action.indexOf('-') + 1);
  }

  /** The nodes that a notification lists for an operation or a role. */
  List<String> listed(String list) {
    return Splitter.on(' ')
        .omitEmptyStrings()
        .splitToStream(meta("notify_" + list + "_uname"))
        .sorted()
        .toList();
  }

  private String meta(String name) {
    return parameters.getOrDefault("CRM_meta_" + name, "");
  }

  @Override
  public String toString() {
    return action
        + (isNotification() ? listed(announced()).toString() : "")
        + " of "
        + resource
        + " on "
        + node
        + (isRemote() ? " via " + host : "")
        + (is("migrate_to") ? " to " + target() : "");
  }
}
