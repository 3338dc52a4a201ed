package io.systole.scheduler.preferences;

import java.util.Set;

/**
 * Where some resources have to end up.
 *
 * @param subjects their names on the nodes, and those of the collectives that contain them. A clone
 *     stands for all its parts
 */
public record Aim(Set<String> subjects, Outcome outcome) {}
