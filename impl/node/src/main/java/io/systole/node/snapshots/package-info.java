/** The kept inputs of plans and the kept states of a node: their form and their files. */
@NullMarked
package io.systole.node.snapshots;

import org.jspecify.annotations.NullMarked;
