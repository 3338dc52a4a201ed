package io.systole.scheduler.preferences;

import java.util.Set;

/**
 * The nodes and roles that a plan must give to certain resources.
 *
 * @param subjects the affected resources, as {@code Resource.nameOnNodes} names them. A clone's
 *     name stands for all its instances. A plain group and its members must each be listed
 */
public record RequiredPlacement(Set<String> subjects, StateAfterDuties outcome) {}
