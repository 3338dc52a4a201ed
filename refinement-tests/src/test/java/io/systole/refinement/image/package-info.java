/** Runs the graph tests on the jars of an image. */
@NullMarked
package io.systole.refinement.image;

import org.jspecify.annotations.NullMarked;
