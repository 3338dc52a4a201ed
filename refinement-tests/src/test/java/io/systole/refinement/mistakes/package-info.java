/** Plants mistakes in the code, and sees the tests find them. */
@NullMarked
package io.systole.refinement.mistakes;

import org.jspecify.annotations.NullMarked;
