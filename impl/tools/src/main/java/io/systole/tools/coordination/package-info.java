/** Commands on the store for applications: locks, elections, commits, keys. */
@NullMarked
package io.systole.tools.coordination;

import org.jspecify.annotations.NullMarked;
