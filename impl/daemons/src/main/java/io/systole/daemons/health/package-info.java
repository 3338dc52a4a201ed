/** What a node finds out about its own machine, published as health attributes. */
@NullMarked
package io.systole.daemons.health;

import org.jspecify.annotations.NullMarked;
