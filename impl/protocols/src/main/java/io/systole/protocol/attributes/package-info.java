/**
 * Replicates node attributes to all nodes. Each node applies the changes in agreed order, and
 * snapshots carry the values from one view to the next.
 */
@NullMarked
package io.systole.protocol.attributes;

import org.jspecify.annotations.NullMarked;
