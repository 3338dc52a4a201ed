/** Decides which user may send which request. */
@NullMarked
package io.systole.daemons.access;

import org.jspecify.annotations.NullMarked;
