package io.systole.kernel;

/** The cause of a step. Message ids let a trace link steps across nodes without clocks. */
public sealed interface StepCause {

  /** The arrival of this message caused the step. */
  record Received(MessageId message) implements StepCause {}

  /** The expiry of this timer caused the step. */
  record Fired(String timer) implements StepCause {}

  /** A local event, such as a view or a client's request. {@code what} names it briefly. */
  record Local(String what) implements StepCause {}
}
