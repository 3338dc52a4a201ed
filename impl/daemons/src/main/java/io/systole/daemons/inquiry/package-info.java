/** Questions that a controller passes to the other nodes for a command: journals and checks. */
@NullMarked
package io.systole.daemons.inquiry;

import org.jspecify.annotations.NullMarked;
