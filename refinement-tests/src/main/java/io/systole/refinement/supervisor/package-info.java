/** {@code spec/supervisor}, made of the code. */
@NullMarked
package io.systole.refinement.supervisor;

import org.jspecify.annotations.NullMarked;
