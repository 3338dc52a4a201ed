/** {@code systole cluster check}: finds what will hurt a cluster. */
@NullMarked
package io.systole.tools.preflight;

import org.jspecify.annotations.NullMarked;
