/** Compares the executor with its specification. */
@NullMarked
package io.systole.refinement.executor;

import org.jspecify.annotations.NullMarked;
