/** Snapshots of a node's CIB, as inputs of plans or as states: their format and their files. */
@NullMarked
package io.systole.node.snapshots;

import org.jspecify.annotations.NullMarked;
