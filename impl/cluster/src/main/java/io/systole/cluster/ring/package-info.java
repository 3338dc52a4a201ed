/**
 * A pure core that computes the views of a process group. The engine below it, such as Corosync,
 * orders the messages, but reports nodes, processes and quorum in separate events.
 */
@NullMarked
package io.systole.cluster.ring;

import org.jspecify.annotations.NullMarked;
