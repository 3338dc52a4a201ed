package io.systole.kernel.trace;

/**
 * A defect in a trace, which shows that no correct run can have written it.
 *
 * @param line the line in the file, from 1
 */
public record TraceProblem(Kind kind, long line, String detail) {

  public enum Kind {
    /** The last line ends too early: the run was cut off while it wrote. */
    TRUNCATED,
    /** A line is not JSON. */
    NOT_JSON,
    /** The header is missing, or has a version that this code does not read. */
    BAD_HEADER,
    /** A line lacks a field, or a field is of the wrong kind. */
    BAD_SHAPE,
    /** {@code i} is not consecutive: lines are missing, added or out of order. */
    BROKEN_INDEX,
    /** {@code seq} is not consecutive over a machine's steps. */
    BROKEN_SEQUENCE,
    /** A step does not begin in the state in which the machine's previous step ended. */
    BROKEN_CHAIN,
    /** A state or a step does not match its digest. */
    WRONG_DIGEST,
    /** A step has refused its event, but has changed the state or had effects anyway. */
    REFUSAL_WITH_EFFECT,
    /** A message was received that no earlier step had sent. */
    UNKNOWN_MESSAGE,
    /** Two steps sent a message with the same id. */
    MESSAGE_SENT_TWICE,
    /** The specification takes a different step from this state and event. */
    NOT_AS_SPECIFIED,
    /** A machine received a value that differs from the value sent. */
    NOT_AS_SENT,
    /** The run as a whole breaks one of Systole's promises, such as "no resource runs twice". */
    BROKEN_PROMISE
  }

  @Override
  public String toString() {
    return "line " + line + ": " + kind + ": " + detail;
  }
}
