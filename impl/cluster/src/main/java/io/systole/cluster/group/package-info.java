/**
 * Tracks which processes are in which groups. It is a core that any engine can use if the engine
 * delivers messages to all nodes in the same order.
 */
@NullMarked
package io.systole.cluster.group;

import org.jspecify.annotations.NullMarked;
