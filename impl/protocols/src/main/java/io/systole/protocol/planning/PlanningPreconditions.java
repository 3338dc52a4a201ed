package io.systole.protocol.planning;

/**
 * The facts from other machines that decide whether the DC may ask the scheduler.
 *
 * @param ledger whether the ledger is open
 * @param held whether planning waits for controllers that are being restarted
 * @param scheduler whether the scheduler answers
 * @param current whether the DC's own edits have all reached its copy of the CIB
 */
public record PlanningPreconditions(
    boolean ledger, boolean held, boolean scheduler, boolean current) {

  boolean isComplete() {
    return ledger && !held && scheduler && current;
  }
}
