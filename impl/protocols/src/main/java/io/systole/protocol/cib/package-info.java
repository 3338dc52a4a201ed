/**
 * The replication of the CIB: one replica per node, changes in agreed order, acknowledged when a
 * quorum has them on stable storage.
 *
 * <p>At the start of a view the replicas accept no changes. The DC opens a round under its epoch:
 * every member promises, on stable storage, to take part in no older epoch, and sends a summary of
 * its CIB. All members adopt the best CIB, and then apply the same changes in the same order. If a
 * quorum has promised, the epoch becomes the CIB's term, and the configuration may be changed.
 * Otherwise only the status may be changed.
 *
 * <p>No acknowledged change is lost: a quorum stored the change in its term, and every later term
 * began with the promises of a quorum. The two quorums share a replica. That replica stored the
 * change before it promised, since it refuses the older term afterwards. So the best CIB of the
 * later term contains the change.
 */
@NullMarked
package io.systole.protocol.cib;

import org.jspecify.annotations.NullMarked;
