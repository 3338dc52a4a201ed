package io.systole.conformance;

import io.systole.conformance.tla.Tla;

/**
 * Classifies a machine's step, so that tests can count which kinds of step they cover.
 *
 * @param event the type of the event
 * @param kind the type of the event's message or timer; empty if the event has neither
 * @param refusal the name of the refusal; empty if the machine did not refuse the event
 */
public record TracedStepKind(String event, String kind, String refusal) {

  static TracedStepKind of(Tla event, String outcome, String taken) {
    Tla.Function fields = (Tla.Function) event;
    return new TracedStepKind(
        text(fields.get("type")), kind(fields), outcome.equals(taken) ? "" : outcome);
  }

  private static String kind(Tla.Function event) {
    if (event.has("message")) {
      return text(((Tla.Function) event.get("message")).get("type"));
    }
    if (!event.has("timer")) {
      return "";
    }
    return event.get("timer") instanceof Tla.Function timer
        ? text(timer.pairs().values().asList().get(0))
        : text(event.get("timer"));
  }

  private static String text(Tla value) {
    return ((Tla.Text) value).value();
  }
}
