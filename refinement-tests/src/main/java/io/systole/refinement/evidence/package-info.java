/** {@code spec/evidence}, made of the code. */
@NullMarked
package io.systole.refinement.evidence;

import org.jspecify.annotations.NullMarked;
