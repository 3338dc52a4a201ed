package io.systole.simulation.calls;

import io.systole.simulation.calls.Incident.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that an agent does not receive the same operation twice in a row. */
record RepetitionCheck(Chronicle run) {

  Stream<Finding> findings() {
    return run.services().flatMap(run::callsByNode).flatMap(this::onOneNode);
  }

  private Stream<Finding> onOneNode(List<Call> calls) {
    List<Finding> found = new ArrayList<>();
    Optional<Call> last = Optional.empty();
    for (Call call : calls) {
      if (call.changesState()) {
        last.filter(earlier -> earlier.is(call.action()) && !hasReason(earlier, call))
            .ifPresent(earlier ->
                found.add(Rule.OPERATION_ONCE.broken(call, "repeats the call " + earlier.span())));
        last = Optional.of(call);
      } else if (!call.isNotification()) {
        last = last.filter(earlier -> call.result() == expectedAfter(earlier));
      }
    }
    return found.stream();
  }

  /** A monitor with another result shows that the operation is needed again. */
  private static Call.Result expectedAfter(Call call) {
    return switch (call.action()) {
      case "stop", "migrate_to" -> Call.Result.NOT_RUNNING;
      case "promote" -> Call.Result.PROMOTED;
      default -> Call.Result.OK;
    };
  }

  private boolean hasReason(Call earlier, Call later) {
    Span between = new Span(earlier.begin(), later.begin());
    if (run.mayBeUnreported(earlier) || run.any(between, earlier.node(), Kind.DOWN, Kind.TURMOIL)) {
      return true;
    }
    if (!earlier.succeeded()) {
      return !earlier.is("start"); // a failed start needs a stop first
    }
    return switch (later.action()) {
      case "reload-agent" ->
          run.any(between.widened(Chronicle.PROPAGATION_MILLIS, 0), later.resource(), Kind.EDIT);
      case "stop", "demote" -> mayHaveArrived(later, between);
      default -> false;
    };
  }

  /** A lost node or executor leaves it open whether an ordered activation has begun. */
  private boolean mayHaveArrived(Call stop, Span within) {
    Service service = run.service(stop.resource());
    return ((service.is(Service.Trait.MIGRATES) || stop.isRemote())
            && run.any(within, Kind.DOWN, Kind.EXECUTOR_RESTART))
        || run.any(within, stop.node(), Kind.EXECUTOR_RESTART)
        || run.operations(service)
            .anyMatch(call ->
                call.is("migrate_to")
                    && call.target().equals(stop.node())
                    && call.span().overlaps(within));
  }
}
