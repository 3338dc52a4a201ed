/** The seeds of all tests, and the shrinking of findings. A seed chooses values, never tests. */
@NullMarked
package io.systole.testing.seeds;

import org.jspecify.annotations.NullMarked;
