/** Undoes a configuration change if services are down when the administrator's deadline expires. */
@NullMarked
package io.systole.daemons.revert;

import org.jspecify.annotations.NullMarked;
