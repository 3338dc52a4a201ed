/** Sets up, starts, stops and updates nodes, and adds and removes them. */
@NullMarked
package io.systole.setup.nodes;

import org.jspecify.annotations.NullMarked;
