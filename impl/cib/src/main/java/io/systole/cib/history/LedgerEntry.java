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
 * @param key the transition key of the order
 * @param kept whether the entry stays after the operation ends, because further operations must
 *     follow: the rest of a migration, or notifications
 */
public record LedgerEntry(
    TransitionKey key, Call call, Stage stage, boolean kept, Details details) {
  /**
   * With the option {@code shutdown-lock}, a resource stays stopped while its node is shut down.
   * The stop's entry stores the start time of that wait under this key in {@link Details#meta}.
   */
  public static final String LOCK = "shutdown-lock";

  /** The keys in {@link Details#meta} of the source and the target of a migration. */
  public static final ImmutableSet<String> ENDS =
      ImmutableSet.of("migrate_source", "migrate_target");

  /** How far the operation has come. */
  public enum Stage {
    /** The operation may be running. */
    OPEN,
    /** The operation has ended as expected. */
    DONE,
    /** The operation has ended with an unexpected result. */
    FAILED,
    /** No result will arrive, but the node is still up and may have run the operation. */
    LOST
  }

  /**
   * An operation and the node on which it runs.
   *
   * @param resource the id under which the node knows the resource
   * @param intervalMillis 0 unless the operation recurs; the ledger tracks only the first run
   * @param performer the cluster node whose executor runs the operation: {@code node} itself, or
   *     the node that is connected to a remote {@code node}
   */
  public record Call(
      String resource,
      AgentName agent,
      String operation,
      long intervalMillis,
      NodeName node,
      NodeName performer) {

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

    /**
     * Whether the operation starts, promotes or migrates a resource. False for a fence device,
     * because such a device is allowed to run on two nodes.
     */
    public boolean activates() {
      return task().activates() && !agent.isFenceDevice();
    }

    /**
     * Whether the ledger keeps claims for this resource. Fence devices have no claims. Connections
     * to remote nodes need none, because a remote node accepts only one connection.
     */
    public boolean isClaimed() {
      return !agent.isFenceDevice() && !agent.isConnection();
    }

    /** Whether the operation changes the role or the node of the resource. */
    public boolean changesRole() {
      return task().activates() || task().takesDown();
    }

    /**
     * Whether the operation can change the resource. The DC must record such an operation in the
     * ledger before it sends the order.
     */
    public boolean hasEffect() {
      return intervalMillis == 0 && !is(Task.MONITOR) && !is(Task.DELETE) && !is(Task.CANCEL);
    }

    /** Whether both operations concern the same resource on the same node. */
    public boolean sharesInstance(Call other) {
      return resource.equals(other.resource) && node.equals(other.node);
    }
  }

  /**
   * Further facts about the operation, for the scheduler and the status display. The parameters may
   * be secret, so the ledger has only their digest.
   *
   * @param sinceSeconds the time of the order, in seconds since 1970; for display only
   * @param timeout the agent's timeout plus the start delay; zero if it is not known
   * @param meta selected meta-attributes, without the prefix {@code CRM_meta_}: a migration's
   *     source and target, a notification's variables, {@code record_pending} and {@code
   *     shutdown-lock}
   */
  public record Details(
      String digest,
      long sinceSeconds,
      Duration timeout,
      ImmutableSortedMap<String, String> meta) {}

  public boolean isOpen() {
    return stage == Stage.OPEN;
  }

  /** The node of the operation; for a {@code migrate_to}, the destination of the migration. */
  public NodeName target() {
    String target = meta("migrate_target");
    return call.is(Task.MIGRATE_TO) && NodeName.isValid(target) ? new NodeName(target) : call.node;
  }

  /** The value of a key in {@link Details#meta}, or the empty string. */
  public String meta(String name) {
    return details.meta.getOrDefault(name, "");
  }

  public LedgerEntry at(Stage next) {
    return new LedgerEntry(key, call, next, kept, details);
  }

  public LedgerEntry since(long seconds) {
    return new LedgerEntry(
        key,
        call,
        stage,
        kept,
        new Details(details.digest, seconds, details.timeout, details.meta));
  }
}
