/** Undoes a change whose services do not work at its deadline. */
@NullMarked
package io.systole.daemons.revert;

import org.jspecify.annotations.NullMarked;
