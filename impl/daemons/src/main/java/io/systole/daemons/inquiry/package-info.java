/** Lets a command query other nodes through the controllers, for example for event journals. */
@NullMarked
package io.systole.daemons.inquiry;

import org.jspecify.annotations.NullMarked;
