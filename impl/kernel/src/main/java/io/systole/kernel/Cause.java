package io.systole.kernel;

/** The cause of a step. Together with {@link MessageId}, it orders a trace without a clock. */
public sealed interface Cause {

  /** The message whose arrival is the event. */
  record Received(MessageId message) implements Cause {}

  /** The timer that expired. */
  record Fired(String timer) implements Cause {}

  /**
   * A local event: a view, a client's request or an agent's result.
   *
   * @param what a description in a word or two
   */
  record Local(String what) implements Cause {}
}
