/** {@code spec/witness}, made of the code. */
@NullMarked
package io.systole.refinement.witness;

import org.jspecify.annotations.NullMarked;
