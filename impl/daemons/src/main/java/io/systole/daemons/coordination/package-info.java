/** The role that serves the store for applications. */
@NullMarked
package io.systole.daemons.coordination;

import org.jspecify.annotations.NullMarked;
