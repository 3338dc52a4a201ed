package io.systole.simulation.calls;

import com.google.common.collect.ImmutableList;
import io.systole.simulation.calls.Incident.Kind;
import io.systole.simulation.calls.Stays.Stay;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Checks that the notifications of clones are complete, and are not repeated. */
record NotificationCheck(Chronicle run) {

  private static final ImmutableList<String> LISTS =
      ImmutableList.of("start", "stop", "promote", "demote", "active", "promoted");

  Stream<Finding> findings() {
    return run.services()
        .filter(one -> one.is(Service.Trait.NOTIFIES))
        .flatMap(clone ->
            Stream.of(
                    run.operations(clone)
                        .filter(call -> call.is("start", "stop", "promote", "demote"))
                        .filter(call -> call.succeeded() && !run.mayBeUnreported(call))
                        .flatMap(call -> missing(clone, call)),
                    run.stays(clone).started().flatMap(stay -> missingAfterFencing(clone, stay)),
                    run.callsByNode(clone).flatMap(calls -> repeated(clone, calls)))
                .flatMap(found -> found));
  }

  private Stream<Finding> missing(Service clone, Call operation) {
    return undisturbedWork(clone, operation.begin())
        .flatMap(work ->
            survivors(clone, new Span(operation.end(), work.until()))
                .flatMap(stay -> missingAt(stay, operation, work).stream()));
  }

  /** A node that boots before its fencing reports by itself that it holds nothing. */
  private Stream<Finding> missingAfterFencing(Service clone, Stay lost) {
    long down = lost.span().until();
    // The hosts of a remote node forget its instances in a restart, and ask its daemon again.
    if (run.spans(lost.node(), Kind.EXECUTOR_RESTART)
        .anyMatch(ended ->
            lost.span().contains(ended.from()) && run.any(ended, Kind.AWAY, Kind.NO_QUORUM))) {
      return Stream.empty();
    }
    return run.operations()
        .filter(call -> call.is("fence") && call.succeeded() && call.resource().equals(lost.node()))
        .filter(fence ->
            run.spans(lost.node(), Kind.DOWN)
                .anyMatch(off -> off.from() == down && off.contains(fence.end())))
        .limit(1)
        .flatMap(fence ->
            undisturbedWork(clone, down)
                .flatMap(work ->
                    survivors(clone, work)
                        .filter(stay -> !run.any(work, stay.node(), Kind.EXECUTOR_RESTART))
                        .filter(stay ->
                            received(clone, stay, "post-stop", lost.node())
                                .noneMatch(post -> work.contains(post.begin()))))
                .map(stay ->
                    Rule.FENCING_NOTIFIED.broken(
                        fence.end(),
                        stay.node()
                            + " receives no post-stop for "
                            + clone.id()
                            + " on the fenced "
                            + lost.node())));
  }

  private Stream<Span> undisturbedWork(Service clone, long from) {
    return run.untilRest(from).stream()
        .filter(work ->
            !run.isHeld(clone, work)
                && !run.any(work, clone.id(), Kind.DELETED, Kind.NO_QUORUM, Kind.TURMOIL)
                && !mayLoseStatus(work));
  }

  /** The status is only in memory. So it ends with a daemon while both other nodes are gone. */
  private boolean mayLoseStatus(Span work) {
    return run.spans(Kind.DAEMON_RESTART)
        .filter(work::overlaps)
        .anyMatch(restart -> run.any(restart, Kind.AWAY) && run.any(restart, Kind.DOWN));
  }

  private Stream<Stay> survivors(Service clone, Span all) {
    return run.instances(clone)
        .flatMap(one -> run.stays(one).started())
        .filter(stay -> stay.span().from() <= all.from() && stay.span().until() >= all.until());
  }

  private Optional<Finding> missingAt(Stay survivor, Call operation, Span work) {
    boolean own = survivor.node().equals(operation.node());
    boolean announced =
        received(survivor, "pre-", operation).anyMatch(pre -> pre.end() <= operation.begin());
    if (!announced && !own) {
      return Optional.empty(); // the instance may have started after the announcement
    }
    if (!announced && !operation.is("start")) {
      return Optional.of(
          Rule.NOTIFICATION_SENT.broken(operation, "begins without its pre-notification"));
    }
    Span due = new Span(operation.end(), work.until());
    return received(survivor, "post-", operation).anyMatch(post -> due.contains(post.begin()))
            || run.any(due, survivor.node(), Kind.EXECUTOR_RESTART)
        ? Optional.empty()
        : Optional.of(
            Rule.NOTIFICATION_SENT.broken(
                operation.end(),
                survivor.node() + " receives no post-notification for " + operation));
  }

  private Stream<Call> received(Stay instance, String type, Call operation) {
    return received(
        run.service(operation.resource()), instance, type + operation.action(), operation.node());
  }

  private Stream<Call> received(Service clone, Stay instance, String action, String about) {
    return run.instances(clone)
        .flatMap(run::operations)
        .filter(
            call -> call.node().equals(instance.node()) && instance.span().contains(call.begin()))
        .filter(call -> call.is(action) && call.listed(call.announced()).contains(about));
  }

  private Stream<Finding> repeated(Service clone, List<Call> calls) {
    List<Finding> found = new ArrayList<>();
    Map<String, Call> last = new TreeMap<>();
    for (Call call : calls) {
      Call earlier = call.isNotification() ? last.put(call.action(), call) : null;
      if (earlier != null && !hasReason(clone, earlier, call)) {
        found.add(Rule.NOTIFICATION_ONCE.broken(call, "repeats the call " + earlier.span()));
      }
    }
    return found.stream();
  }

  private boolean hasReason(Service clone, Call earlier, Call later) {
    Span between = new Span(earlier.begin(), later.begin());
    return LISTS.stream().anyMatch(list -> !earlier.listed(list).equals(later.listed(list)))
        || run.mayBeUnreported(earlier)
        || run.family(clone)
            .filter(one -> one.is(Service.Trait.CLONED))
            .flatMap(run::operations)
            .anyMatch(call -> call.changesState() && call.span().overlaps(between))
        || run.hasNewGoal(clone, between)
        || run.any(between, clone.id(), Kind.CLEANUP, Kind.TURMOIL, Kind.NO_QUORUM)
        || run.spans(Kind.DOWN, Kind.AWAY)
            .anyMatch(
                gone -> between.widened(Chronicle.PROPAGATION_MILLIS, 0).contains(gone.from()));
  }
}
