/** {@code spec/requests}, made of the code. */
@NullMarked
package io.systole.refinement.requests;

import org.jspecify.annotations.NullMarked;
