/** Decides when the DC asks the scheduler, and when a plan ends. */
@NullMarked
package io.systole.protocol.planning;

import org.jspecify.annotations.NullMarked;
