/** {@code systole cluster check}: finds risks and errors in the set-up of a cluster. */
@NullMarked
package io.systole.tools.preflight;

import org.jspecify.annotations.NullMarked;
