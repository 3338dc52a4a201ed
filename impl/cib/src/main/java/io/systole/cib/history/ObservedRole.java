package io.systole.cib.history;

import io.systole.kernel.AgentName;
import io.systole.kernel.NodeName;
import io.systole.kernel.OcfResult;
import io.systole.kernel.Task;
import io.systole.xml.Element;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The state of a resource on a node, as the node's history shows it.
 *
 * @param role the role of the resource; empty if the resource is not on the node
 * @param exact whether the last operation rules out a higher role than {@code role}
 * @param digest the digest of the parameters of the last operation
 */
public record ObservedRole(
    String resource, NodeName node, Optional<Claim.Role> role, boolean exact, String digest) {

  /**
   * An XML attribute of {@code <lrm_resource>}: the highest role that the resource might have on
   * the node. It is a fallback for when the history is empty or the last operation has gone wrong.
   */
  public static final String CLAIM = "claim";

  /**
   * Reads the role from a resource's history, an {@code <lrm_resource>}. Returns empty for fence
   * devices and connections to remote nodes, because the ledger has no claims for them.
   *
   * @param ignored tests whether the named operation is configured to ignore failures
   */
  public static Optional<ObservedRole> of(
      NodeName node, Element history, Predicate<String> ignored) {
    AgentName agent = ResourceHistoryElements.agentOf(history);
    if (agent.isFenceDevice() || agent.isConnection()) {
      return Optional.empty();
    }
    Optional<OperationRecord> last = last(history);
    ObservedRole seen =
        new ObservedRole(
            history.id(),
            node,
            history
                .attribute(CLAIM)
                .filter(_ -> last.filter(OperationRecord::isAsExpected).isEmpty())
                .map(ObservedRole::role),
            false,
            last.map(entry -> entry.element().attribute("op-digest", "")).orElse(""));
    if (last.isPresent()) {
      seen = seen.after(last.get(), ignored);
    }
    int since = last.map(OperationRecord::callId).orElse(-1);
    for (OperationRecord entry : OperationRecord.in(history)) {
      if (entry.intervalMillis() > 0 && hasEnded(entry) && entry.callId() > since) {
        seen = seen.atLeast(found(entry));
      }
    }
    return Optional.of(seen).filter(one -> one.exact || one.role.isPresent());
  }

  /** The history's last ended operation, other than recurring ones and notifications. */
  public static Optional<OperationRecord> last(Element history) {
    return OperationRecord.in(history).stream()
        .filter(entry -> entry.intervalMillis() == 0 && hasEnded(entry))
        .filter(entry -> entry.task() != Task.NOTIFY)
        .max(Comparator.comparingInt(OperationRecord::callId));
  }

  /** Whether the history disproves the claim, as a successful stop disproves "started". */
  public boolean refutes(Claim claim) {
    return exact && !reaches(claim.role());
  }

  private boolean reaches(Claim.Role least) {
    return role.filter(own -> own.compareTo(least) >= 0).isPresent();
  }

  private static Claim.Role role(String word) {
    return word.equals("promoted") ? Claim.Role.PROMOTED : Claim.Role.STARTED;
  }

  private static boolean hasEnded(OperationRecord entry) {
    return !entry.isPending() && entry.status() != OperationRecord.CANCELLED;
  }

  private ObservedRole after(OperationRecord last, Predicate<String> ignored) {
    String operation = last.operation();
    int rc = OcfResult.withoutDegradation(last.rc());
    boolean succeeded = last.isDone() && rc == OcfResult.OK;
    return switch (Task.of(operation)) {
      case MONITOR -> probed(last, ignored);
      case STOP ->
          succeeded || ignored.test(operation) ? exactly(Optional.empty()) : atLeast(started());
      case DEMOTE -> succeeded || ignored.test(operation) ? exactly(started()) : atLeast(started());
      case MIGRATE_TO -> succeeded ? exactly(Optional.of(Claim.Role.LEFT)) : atLeast(started());
      case PROMOTE -> atLeast(Optional.of(Claim.Role.PROMOTED));
      default -> atLeast(started());
    };
  }

  /** The role that a probe shows. A missing agent or invalid parameters count as "stopped". */
  private ObservedRole probed(OperationRecord probe, Predicate<String> ignored) {
    int rc = OcfResult.withoutDegradation(probe.rc());
    if (rc == OcfResult.NOT_INSTALLED
        || rc == OcfResult.INVALID_PARAMETER
        || probe.status() == OperationRecord.NOT_INSTALLED) {
      return exactly(Optional.empty());
    }
    if (probe.isDone()
        && (rc == OcfResult.OK || rc == OcfResult.NOT_RUNNING || rc == OcfResult.PROMOTED)) {
      return exactly(found(probe));
    }
    boolean expectsNothing =
        probe.key().filter(key -> key.expects(OcfResult.NOT_RUNNING)).isPresent();
    return expectsNothing && ignored.test(Task.MONITOR.word())
        ? exactly(Optional.empty())
        : atLeast(found(probe));
  }

  /**
   * The highest role that the resource might have after a monitor. The result "not running" is
   * trusted only if the agent has exited normally.
   */
  private static Optional<Claim.Role> found(OperationRecord monitor) {
    return switch (OcfResult.withoutDegradation(monitor.rc())) {
      case OcfResult.NOT_RUNNING -> started().filter(_ -> !monitor.isDone());
      case OcfResult.PROMOTED, OcfResult.PROMOTED_FAILED -> Optional.of(Claim.Role.PROMOTED);
      default -> started();
    };
  }

  private static Optional<Claim.Role> started() {
    return Optional.of(Claim.Role.STARTED);
  }

  private ObservedRole exactly(Optional<Claim.Role> shown) {
    return new ObservedRole(resource, node, shown, true, digest);
  }

  private ObservedRole atLeast(Optional<Claim.Role> least) {
    return least.isEmpty() || reaches(least.get())
        ? this
        : new ObservedRole(resource, node, least, false, digest);
  }
}
