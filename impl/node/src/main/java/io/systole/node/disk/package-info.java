/** A node's files: time limits for the disk, modes, logs and checkpoints. */
@NullMarked
package io.systole.node.disk;

import org.jspecify.annotations.NullMarked;
