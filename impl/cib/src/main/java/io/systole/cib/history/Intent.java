package io.systole.cib.history;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.AgentName;
import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import java.time.Duration;

/**
 * An entry of the ledger: an operation that a DC has ordered, or is about to order.
 *
 * @param key names the order
 * @param kept whether the entry stays after its end, because further operations must follow it: the
 *     rest of a migration, or notifications
 */
public record Intent(TransitionKey key, Call call, Stage stage, boolean kept, Details details) {
  /** The name in {@link Details#meta} of the time since which a stop locks its resource. */
  public static final String LOCK = "shutdown-lock";

  /** The names in {@link Details#meta} of the ends of a migration. */
  public static final ImmutableSet<String> ENDS =
      ImmutableSet.of("migrate_source", "migrate_target");

  /** How far the operation has come. */
  public enum Stage {
    /** It may be running. */
    OPEN,
    /** It has ended as expected. */
    DONE,
    /** It has ended otherwise. */
    FAILED,
    /** No result will come, and it may have had an effect on a node that is still up. */
    LOST
  }

  /**
   * Which operation runs where.
   *
   * @param resource the id under which the node knows it
   * @param intervalMillis 0 unless it recurs; the entry of a recurring one ends with its first run
   * @param performer the cluster node whose executor runs it: the node itself, or its host
   */
  public record Call(
      String resource,
      AgentName agent,
      String operation,
      long intervalMillis,
      NodeName node,
      NodeName performer) {

    public boolean is(String name) {
      return operation.equals(name);
    }

    public Task task() {
      return Task.of(operation);
    }

    public boolean is(Task task) {
      return task() == task;
    }

    public boolean recurs() {
      return intervalMillis > 0 && !is(Task.CANCEL);
    }

    public boolean isProbe() {
      return is(Task.MONITOR) && intervalMillis == 0;
    }

    public boolean migrates() {
      return task().migrates();
    }

    /** Whether a node holds more of the resource afterwards. A fence device may be active twice. */
    public boolean activates() {
      return task().activates() && !agent.isFenceDevice();
    }

    /** Whether the ledger keeps claims for it. A remote node accepts only one connection. */
    public boolean isClaimed() {
      return !agent.isFenceDevice() && !agent.isConnection();
    }

    /** Whether it changes the role or the place of the resource. */
    public boolean changesRole() {
      return task().activates() || task().takesDown();
    }

    /** Whether the service notices it. Only such an operation is recorded before it is ordered. */
    public boolean hasEffect() {
      return intervalMillis == 0 && !is(Task.MONITOR) && !is(Task.DELETE) && !is(Task.CANCEL);
    }

    /** Whether both concern one resource on one node. */
    public boolean sharesInstance(Call other) {
      return resource.equals(other.resource) && node.equals(other.node);
    }
  }

  /**
   * The facts that later plans and the status display need. The parameters may be secret, so the
   * ledger has only their digest.
   *
   * @param sinceSeconds when it was ordered, since 1970; for display only
   * @param timeout of the agent, with the start delay; zero if it is not known
   * @param meta the ends of a migration, the variables of a notification, {@code record_pending}
   *     and {@code shutdown-lock}; without the prefix {@code CRM_meta_}
   */
  public record Details(
      String digest,
      long sinceSeconds,
      Duration timeout,
      ImmutableSortedMap<String, String> meta) {}

  public boolean isOpen() {
    return stage == Stage.OPEN;
  }

  /** The node on which it has its effect: the target of a {@code migrate_to}, else its own. */
  public NodeName target() {
    String target = meta("migrate_target");
    return call.is(Task.MIGRATE_TO) && NodeName.isValid(target) ? new NodeName(target) : call.node;
  }

  /** One of {@link Details#meta}, or the empty string. */
  public String meta(String name) {
    return details.meta.getOrDefault(name, "");
  }

  public Intent at(Stage next) {
    return new Intent(key, call, next, kept, details);
  }

  public Intent since(long seconds) {
    return new Intent(
        key,
        call,
        stage,
        kept,
        new Details(details.digest, seconds, details.timeout, details.meta));
  }
}
