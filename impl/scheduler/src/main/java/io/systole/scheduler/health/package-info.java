/** Compares the wanted and the actual instances of each primitive. */
@NullMarked
package io.systole.scheduler.health;

import org.jspecify.annotations.NullMarked;
