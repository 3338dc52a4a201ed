/** Counts consecutive fencings. The count decides whether a node is put in standby. */
@NullMarked
package io.systole.protocol.streaks;

import org.jspecify.annotations.NullMarked;
