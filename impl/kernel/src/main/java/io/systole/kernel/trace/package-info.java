/**
 * Writes and reads traces: one JSON object per line, as {@code traces/FORMAT.md} specifies. This
 * package is a shell, not a core: it reads records by reflection and writes text.
 */
@NullMarked
package io.systole.kernel.trace;

import org.jspecify.annotations.NullMarked;
