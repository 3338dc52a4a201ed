/** Lets a command query other nodes through the controllers, as for their event journals. */
@NullMarked
package io.systole.daemons.inquiry;

import org.jspecify.annotations.NullMarked;
