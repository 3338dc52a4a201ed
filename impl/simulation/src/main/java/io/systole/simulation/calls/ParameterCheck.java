package io.systole.simulation.calls;

import io.systole.simulation.calls.Incident.Kind;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Checks that each resource runs with its configured parameters when the cluster rests. */
record ParameterCheck(Chronicle run) {

  Stream<Finding> findings() {
    return run.services()
        .filter(one -> run.endsAtRest() && !run.isHeld(one, Span.at(run.end())))
        .filter(one -> !run.isForgotten(one))
        .flatMap(one ->
            Stream.concat(
                stale(one, Kind.PARAMETER, Service.NOT_RELOADABLE, "start"),
                stale(one, Kind.RELOADABLE, Service.RELOADABLE, "start", "reload-agent")));
  }

  /** A migration takes the parameters of its source along. */
  private Stream<Finding> stale(Service service, Kind change, String name, String... applying) {
    OptionalLong wanted = run.spans(service.id(), change).mapToLong(Span::from).max();
    return run.stays(service)
        .started()
        .filter(stay -> wanted.isPresent() && stay.span().isOpen())
        .flatMap(stay ->
            run
                .operations(service)
                .filter(call -> call.is(applying))
                .filter(
                    call -> !service.is(Service.Trait.CLONED) || call.node().equals(stay.node()))
                .reduce((_, later) -> later)
                .filter(
                    last -> !Long.toString(wanted.getAsLong()).equals(last.parameters().get(name)))
                .map(last ->
                    Rule.PARAMETER_APPLIED.broken(
                        wanted.getAsLong(),
                        service.id()
                            + " on "
                            + stay.node()
                            + " keeps the "
                            + name
                            + " of "
                            + last
                            + " "
                            + last.span()))
                .stream());
  }
}
