/** {@code spec/readiness}, made of the code. */
@NullMarked
package io.systole.refinement.readiness;

import org.jspecify.annotations.NullMarked;
