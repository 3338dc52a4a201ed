/**
 * Checks of a finished run. They read only the calls that agents received and the incidents that
 * the simulated world caused. All times are virtual milliseconds since the run began.
 */
@NullMarked
package io.systole.simulation.calls;

import org.jspecify.annotations.NullMarked;
