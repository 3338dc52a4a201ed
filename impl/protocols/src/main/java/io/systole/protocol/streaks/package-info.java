/** The count of fencings in a row, by which a node is held back. */
@NullMarked
package io.systole.protocol.streaks;

import org.jspecify.annotations.NullMarked;
