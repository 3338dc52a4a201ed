/** Manages a node's files: disk timeouts, file permissions, log rotation and checkpoints. */
@NullMarked
package io.systole.node.disk;

import org.jspecify.annotations.NullMarked;
