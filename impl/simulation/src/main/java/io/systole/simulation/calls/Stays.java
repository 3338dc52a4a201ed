package io.systole.simulation.calls;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The times that a resource has spent on nodes, as its agent's calls show them. */
final class Stays {

  /** One such time. A loss of power ends it. */
  record Stay(String node, Span span) {}

  private final Chronicle run;
  private final Service service;
  private final List<Stay> held;
  private final List<Stay> started;
  private final List<Stay> promoted;

  Stays(Chronicle run, Service service) {
    this.run = run;
    this.service = service;
    this.held =
        collect(
            call ->
                call.is("start", "migrate_from")
                    ? call.begin()
                    : endIf(call, call.is("probe") && call.succeeded()),
            call ->
                endIf(
                    call,
                    call.result() == Call.Result.NOT_RUNNING
                        || (call.is("stop", "migrate_to") && call.succeeded())));
    this.started =
        collect(
            call ->
                endIf(
                    call, call.is("start", "migrate_from", "probe", "monitor") && call.succeeded()),
            call -> call.is("stop") ? call.begin() : Span.OPEN);
    this.promoted =
        collect(
            call ->
                endIf(
                    call,
                    call.result() == Call.Result.PROMOTED
                        || (call.is("promote") && call.succeeded())),
            call -> call.is("stop", "demote") ? call.begin() : Span.OPEN);
  }

  /** From the beginning of a start until the end of a successful stop. */
  Stream<Stay> held() {
    return held.stream();
  }

  /** From the end of a successful start, probe or monitor until the beginning of a stop. */
  Stream<Stay> started() {
    return started.stream();
  }

  /** The times in which dependent resources may run. */
  Stream<Stay> ready() {
    return service.is(Service.Trait.PROMOTABLE) ? promoted.stream() : started();
  }

  private static long endIf(Call call, boolean condition) {
    return condition ? call.end() : Span.OPEN;
  }

  /** Each function gives the moment at which a call has its effect, or {@link Span#OPEN}. */
  private List<Stay> collect(Function<Call, Long> opens, Function<Call, Long> closes) {
    List<Stay> all = new ArrayList<>();
    for (List<Call> calls : run.callsByNode(service).toList()) {
      long until = -1;
      for (int i = 0; i < calls.size(); i++) {
        Call call = calls.get(i);
        long from = opens.apply(call);
        if (from < Span.OPEN && from >= until) {
          long closed =
              calls.subList(i + 1, calls.size()).stream()
                  .map(closes)
                  .filter(at -> at < Span.OPEN)
                  .findFirst()
                  .orElse(Span.OPEN);
          until = Math.min(closed, run.nextDown(call.node(), from));
          all.add(new Stay(call.node(), new Span(from, until)));
        }
      }
    }
    return all;
  }
}
