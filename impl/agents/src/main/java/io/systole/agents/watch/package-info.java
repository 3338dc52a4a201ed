/** Notices at once that the process or the unit of a resource has ended. */
@NullMarked
package io.systole.agents.watch;

import org.jspecify.annotations.NullMarked;
