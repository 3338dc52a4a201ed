/** Access to systemd by D-Bus. No other package uses the D-Bus library. */
@NullMarked
package io.systole.agents.systemd;

import org.jspecify.annotations.NullMarked;
