/** Checks a model with TLC, and reads the graph of its states. */
@NullMarked
package io.systole.refinement.tlc;

import org.jspecify.annotations.NullMarked;
