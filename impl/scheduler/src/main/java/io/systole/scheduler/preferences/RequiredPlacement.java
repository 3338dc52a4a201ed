package io.systole.scheduler.preferences;

import java.util.Set;

/**
 * The nodes and roles that a plan must give to certain resources.
 *
 * @param subjects the names of these resources and of the collectives that enclose them, as {@code
 *     Resource.nameOnNodes} returns them. Naming a clone includes all its parts
 */
public record RequiredPlacement(Set<String> subjects, StateAfterDuties outcome) {}
