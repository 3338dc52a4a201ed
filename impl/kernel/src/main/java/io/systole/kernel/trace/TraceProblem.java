package io.systole.kernel.trace;

/**
 * A defect in a trace, which shows that no correct run can have written it.
 *
 * @param line the line in the file, from 1
 */
public record TraceProblem(Kind kind, long line, String detail) {

  public enum Kind {
    /** The last line is incomplete, because the process ended while writing it. */
    TRUNCATED,
    /** A line is not JSON. */
    NOT_JSON,
    /** The header is missing, or has a version that this code does not read. */
    BAD_HEADER,
    /** A line of the trace has a missing, unknown or mistyped JSON member. */
    BAD_SHAPE,
    /** The line numbers ({@code i}) are not consecutive: lines are missing, added or reordered. */
    BROKEN_INDEX,
    /** The step numbers ({@code seq}) of one machine are not consecutive. */
    BROKEN_SEQUENCE,
    /** A step does not begin in the state in which the machine's previous step ended. */
    BROKEN_CHAIN,
    /** A state or a step does not match the hash that the trace records for it. */
    WRONG_DIGEST,
    /** A step has refused its event, but has changed the state or had effects anyway. */
    REFUSAL_WITH_EFFECT,
    /** A message was received that no earlier step had sent. */
    UNKNOWN_MESSAGE,
    /** Two steps sent a message with the same id. */
    MESSAGE_SENT_TWICE,
    /** For this state and event, the specification gives another result than the trace shows. */
    NOT_AS_SPECIFIED,
    /** One machine has received different data than the other machine sent. */
    NOT_AS_SENT,
    /** The run as a whole breaks one of Systole's promises, such as "no resource runs twice". */
    BROKEN_PROMISE
  }

  @Override
  public String toString() {
    return "line " + line + ": " + kind + ": " + detail;
  }
}
