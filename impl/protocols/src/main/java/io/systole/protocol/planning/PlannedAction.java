package io.systole.protocol.planning;

/**
 * An action of the running plan.
 *
 * @param label its name in reasons
 * @param replans whether the scheduler has to plan again when it has ended
 */
public record PlannedAction(int id, String label, boolean replans) {}
