/** Writes the daemons' logs to files and to systemd's journal. */
@NullMarked
package io.systole.daemons.log;

import org.jspecify.annotations.NullMarked;
