/** Checks that simulated clusters refine the page that defines a cluster. */
@NullMarked
package io.systole.refinement.cluster;

import org.jspecify.annotations.NullMarked;
