/** The state of each peer with all reasons to fence it, and this node's own participation. */
@NullMarked
package io.systole.protocol.nodes;

import org.jspecify.annotations.NullMarked;
