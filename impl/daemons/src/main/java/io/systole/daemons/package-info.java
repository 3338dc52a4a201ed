/** The daemons, which connect the cores to sockets, files and timers, and their supervisor. */
@NullMarked
package io.systole.daemons;

import org.jspecify.annotations.NullMarked;
