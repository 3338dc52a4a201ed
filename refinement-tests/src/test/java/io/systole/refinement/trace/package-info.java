/** Checks that simulated clusters conform to the specifications. */
@NullMarked
package io.systole.refinement.trace;

import org.jspecify.annotations.NullMarked;
