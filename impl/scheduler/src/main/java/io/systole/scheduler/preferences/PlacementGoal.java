package io.systole.scheduler.preferences;

import java.util.Set;

/**
 * The nodes and roles that a plan must give to certain resources.
 *
 * @param subjects the names by which nodes know these resources, and the names of their enclosing
 *     collectives. A clone's name stands for all its parts
 */
public record PlacementGoal(Set<String> subjects, RecoveryOutcome outcome) {}
