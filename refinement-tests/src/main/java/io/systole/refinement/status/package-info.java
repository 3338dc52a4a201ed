/** Runs the cases of {@code spec/status} on the code, with real XML and real edits. */
@NullMarked
package io.systole.refinement.status;

import org.jspecify.annotations.NullMarked;
