/** The format and the files of snapshots: copies of the CIB, with or without a plan. */
@NullMarked
package io.systole.node.snapshots;

import org.jspecify.annotations.NullMarked;
