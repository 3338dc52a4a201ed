/** Undoes a configuration change with a deadline, if services are still down at that time. */
@NullMarked
package io.systole.daemons.revert;

import org.jspecify.annotations.NullMarked;
