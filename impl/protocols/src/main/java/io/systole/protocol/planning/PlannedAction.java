package io.systole.protocol.planning;

/**
 * An action of the running plan.
 *
 * @param label the action's name in the reasons for a new plan
 * @param replans whether the scheduler has to plan again when the action has ended
 */
public record PlannedAction(int id, String label, boolean replans) {}
