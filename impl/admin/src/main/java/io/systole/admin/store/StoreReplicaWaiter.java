package io.systole.admin.store;

import com.google.common.base.Stopwatch;
import com.google.common.collect.Comparators;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.Session;
import io.systole.kernel.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * Waits for the store's replicas during work on a node. Without a store, there is no wait.
 *
 * @param limit the longest time of each wait
 */
public record StoreReplicaWaiter(Session session, Duration limit) {

  private static final Duration LOOK_AGAIN = Duration.ofMillis(250);

  /** The user gets a "waiting for ..." notice once a wait has lasted this long. */
  private static final Duration QUIET = Duration.ofSeconds(2);

  /**
   * Waits until the other online replicas have caught up, so that {@code node} can safely stop.
   *
   * @param force whether a timeout is only a warning
   */
  public void untilSpared(String node, List<String> online, boolean force) throws AdminException {
    List<String> others = online.stream().filter(one -> !NodeName.same(one, node)).toList();
    boolean own = NodeName.same(node, session.configuration().node().value());
    String awaited = "the store's replicas beside " + node + " to catch up";
    if (await(awaited, status -> status.map(known -> !isBehind(known, others)).orElse(own))) {
      return;
    }
    String problem = "the store may need " + node + ", because another replica has not caught up";
    if (!force) {
      throw new AdminException(Kind.UNSAFE, problem, "See: systole store status");
    }
    session.caller().notices().accept(problem);
  }

  /** Waits until the store has added or removed a member. On a timeout it only warns. */
  public void untilMember(String node, boolean member) throws AdminException {
    String change = (member ? "add " : "remove ") + node;

    if (!await(
        "the store to " + change,
        status -> status.filter(known -> hasChanged(known, node, member)).isPresent())) {
      session
          .caller()
          .notices()
          .accept("the store has yet to " + change + "; see: systole store status");
    }
  }

  void untilStarted() throws AdminException {
    var _ =
        poll(
            limit,
            status ->
                status
                    .filter(known -> known.waiting().isEmpty() || known.waitsFor("needs-consent"))
                    .isPresent());
  }

  /**
   * Whether a replica on these nodes is still catching up, or the store is still changing its
   * members. False if the store needs consent or lacks quorum, since waiting cannot help then.
   */
  static boolean isBehind(StoreStatus status, List<String> nodes) {
    if (status.waitsFor("needs-consent") || status.waitsFor("no-quorum")) {
      return false;
    }
    return (status.changing() && status.waiting().isEmpty())
        || status.replicas().stream()
            .filter(one -> nodes.stream().anyMatch(node -> NodeName.same(node, one.node())))
            .map(StoreStatus.Replica::standing)
            .anyMatch(one -> one != StoreStatus.Standing.IN && one != StoreStatus.Standing.OFFLINE);
  }

  /**
   * Whether the store has finished adding the node, or removing it if {@code member} is false.
   * Always true for an older version of the store, which records no members.
   */
  static boolean hasChanged(StoreStatus status, String node, boolean member) {
    return status.members().isEmpty()
        || (!status.changing() && status.members().contains(node) == member);
  }

  /**
   * Waits until {@code done} holds, and returns whether it does. Gives up early if the store needs
   * consent. Returns true at once if there is no store, or if the replica refuses the request.
   */
  private boolean await(String awaited, Predicate<Optional<StoreStatus>> done)
      throws AdminException {
    if (session.configuration().coordination().isEmpty()) {
      return true;
    }
    Predicate<Optional<StoreStatus>> over =
        done.or(status -> status.filter(known -> known.waitsFor("needs-consent")).isPresent());
    try {
      Optional<StoreStatus> last = poll(Comparators.min(QUIET, limit), over);
      if (!over.test(last) && limit.compareTo(QUIET) > 0) {
        session.caller().notices().accept("waiting for " + awaited);
        last = poll(limit.minus(QUIET), over);
      }
      return done.test(last);
    } catch (AdminException refused) {
      // An old Systole version refuses status requests. Failing here would block its update.
      session.caller().notices().accept("not waiting for " + awaited + ": " + refused.getMessage());
      return true;
    }
  }

  /** Returns the last status. Polls, as no event signals a replica's start or a new store term. */
  private Optional<StoreStatus> poll(Duration longest, Predicate<Optional<StoreStatus>> done)
      throws AdminException {
    Stopwatch watch = Stopwatch.createStarted();
    Optional<StoreStatus> status = status();
    while (!done.test(status) && watch.elapsed().compareTo(longest) < 0) {
      LockSupport.parkNanos(LOOK_AGAIN.toNanos());
      status = status();
    }
    return status;
  }

  /** The store's status; empty while this node's replica does not answer. */
  private Optional<StoreStatus> status() throws AdminException {
    try {
      return Optional.of(new StoreAdministration(session).status());
    } catch (AdminException e) {
      if (e.kind() != Kind.UNAVAILABLE
          && e.kind() != Kind.TIMEOUT
          && e.kind() != Kind.DISCONNECTED) {
        throw e;
      }
      return Optional.empty();
    }
  }
}
