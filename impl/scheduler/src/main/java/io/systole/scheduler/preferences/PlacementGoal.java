package io.systole.scheduler.preferences;

import java.util.Set;

/**
 * The nodes and roles that some resources have to reach.
 *
 * @param subjects the resources' names on the nodes, and the names of the collectives that contain
 *     them. A clone stands for all its parts
 */
public record PlacementGoal(Set<String> subjects, RecoveryOutcome outcome) {}
