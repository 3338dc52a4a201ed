/** Compares a single machine with its specification on each event of an alphabet. */
@NullMarked
package io.systole.refinement.alphabet;

import org.jspecify.annotations.NullMarked;
