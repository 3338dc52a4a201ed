/**
 * Fencing by the target's own watchdog: the fencers' part, and the rules for votes and times.
 * Specified in {@code spec/watchdog}.
 */
@NullMarked
package io.systole.protocol.watchdog;

import org.jspecify.annotations.NullMarked;
