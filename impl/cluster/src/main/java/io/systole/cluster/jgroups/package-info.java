/**
 * The embedded engine: one JGroups channel per node over TCP, encrypted with the cluster's key.
 * Systole adds its own quorum and process groups on top.
 */
@NullMarked
package io.systole.cluster.jgroups;

import org.jspecify.annotations.NullMarked;
