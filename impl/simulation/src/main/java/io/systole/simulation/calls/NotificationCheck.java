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
            Stream.concat(
                run.operations(clone)
                    .filter(call -> call.is("start", "stop", "promote", "demote"))
                    .filter(call -> call.succeeded() && !run.mayBeUnreported(call))
                    .flatMap(call -> missing(clone, call)),
                run.callsByNode(clone).flatMap(calls -> repeated(clone, calls))));
  }

  private Stream<Finding> missing(Service clone, Call operation) {
    return run.untilRest(operation.begin()).stream()
        .filter(work ->
            !run.any(
                work, clone.id(), Kind.MAINTENANCE, Kind.DELETED, Kind.NO_QUORUM, Kind.TURMOIL))
        .flatMap(work ->
            run.stays(clone)
                .started()
                .filter(stay ->
                    stay.span().from() <= operation.end() && stay.span().until() >= work.until())
                .flatMap(stay -> missingAt(stay, operation, work).stream()));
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
    return run.operations(run.service(operation.resource()))
        .filter(
            call -> call.node().equals(instance.node()) && instance.span().contains(call.begin()))
        .filter(call ->
            call.is(type + operation.action())
                && call.listed(operation.action()).contains(operation.node()));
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
        || run.operations(clone)
            .anyMatch(call -> call.changesState() && call.span().overlaps(between))
        || run.hasNewGoal(clone, between)
        || run.any(between, clone.id(), Kind.CLEANUP, Kind.TURMOIL, Kind.NO_QUORUM)
        || run.spans(Kind.DOWN, Kind.AWAY)
            .anyMatch(
                gone -> between.widened(Chronicle.PROPAGATION_MILLIS, 0).contains(gone.from()));
  }
}
