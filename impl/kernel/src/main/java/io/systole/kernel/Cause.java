package io.systole.kernel;

/** The cause of a step. Message ids let a trace link steps across nodes without clocks. */
public sealed interface Cause {

  /** The step's event is the arrival of this message. */
  record Received(MessageId message) implements Cause {}

  /** The step's event is the expiry of this timer. */
  record Fired(String timer) implements Cause {}

  /**
   * A local event: a view, a client's request or an agent's result.
   *
   * @param what a description in a word or two
   */
  record Local(String what) implements Cause {}
}
