/**
 * Replicates the CIB. Each node has a replica that applies changes in agreed order. A change of the
 * configuration is acknowledged when a quorum has stored it.
 *
 * <p>At the start of a view the replicas accept no changes. The DC opens a round with a new epoch.
 * Every member stores this epoch as a <i>promise</i> to refuse older epochs, and sends a summary of
 * its CIB. All members then adopt the best CIB. If a quorum has promised, the epoch becomes the
 * CIB's term, and the configuration may be changed. Otherwise only the status may be changed.
 *
 * <p>No acknowledged change is lost. One quorum stored the change, and another quorum promised when
 * a later term began. The two quorums share a replica. That replica stored the change before its
 * promise, since it refuses the older term afterwards. So the best CIB of the later term contains
 * the change.
 */
@NullMarked
package io.systole.protocol.cib;

import org.jspecify.annotations.NullMarked;
