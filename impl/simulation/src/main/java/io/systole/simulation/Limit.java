package io.systole.simulation;

import com.google.common.collect.ImmutableSortedSet;

/**
 * The number of instances, or of promoted instances, that the configuration allows for a clone.
 *
 * @param names of the resources or roles that count; a unique clone has one per instance
 */
record Limit(ImmutableSortedSet<String> names, int most) {}
