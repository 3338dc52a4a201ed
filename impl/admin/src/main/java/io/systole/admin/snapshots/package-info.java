/** Fetches the inputs of earlier plans from the nodes, and plans them again. */
@NullMarked
package io.systole.admin.snapshots;

import org.jspecify.annotations.NullMarked;
