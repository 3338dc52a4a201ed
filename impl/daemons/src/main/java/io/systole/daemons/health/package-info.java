/** Checks of a node's own machine, which are published as health attributes. */
@NullMarked
package io.systole.daemons.health;

import org.jspecify.annotations.NullMarked;
