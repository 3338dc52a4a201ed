/** The supervisor and the fencers around a watchdog, as {@code spec/watchdog} has them. */
@NullMarked
package io.systole.refinement.watchdog;

import org.jspecify.annotations.NullMarked;
