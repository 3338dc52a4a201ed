/**
 * The decisions of a node's executor: which agent runs when, and which results are stored and
 * reported.
 */
@NullMarked
package io.systole.protocol.executor;

import org.jspecify.annotations.NullMarked;
