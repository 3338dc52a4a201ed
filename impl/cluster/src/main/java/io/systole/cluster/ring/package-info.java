/**
 * A pure core that computes the views of a process group. It runs on an engine that orders messages
 * among processes and reports nodes, processes and quorum separately.
 */
@NullMarked
package io.systole.cluster.ring;

import org.jspecify.annotations.NullMarked;
