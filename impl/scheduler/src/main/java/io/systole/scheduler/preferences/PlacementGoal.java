package io.systole.scheduler.preferences;

import java.util.Set;

/**
 * The nodes and roles that a plan must give to certain resources.
 *
 * @param subjects the {@code nameOnNodes} of these resources and of the collectives that enclose
 *     them. A clone's name includes all its parts
 */
public record PlacementGoal(Set<String> subjects, StateAfterDuties outcome) {}
