/** Stores snapshots of the inputs of plans and of the cluster's states, in the background. */
@NullMarked
package io.systole.daemons.snapshots;

import org.jspecify.annotations.NullMarked;
