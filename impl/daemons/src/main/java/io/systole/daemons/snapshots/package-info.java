/** Keeps the inputs of plans and the states of the cluster, beside the work of the daemons. */
@NullMarked
package io.systole.daemons.snapshots;

import org.jspecify.annotations.NullMarked;
