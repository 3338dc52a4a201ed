/** Undoes a change that was made with a deadline, if its services do not work by then. */
@NullMarked
package io.systole.daemons.revert;

import org.jspecify.annotations.NullMarked;
