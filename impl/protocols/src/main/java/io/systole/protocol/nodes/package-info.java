/** Tracks each peer, decides when to fence one, and decides when this node takes part. */
@NullMarked
package io.systole.protocol.nodes;

import org.jspecify.annotations.NullMarked;
