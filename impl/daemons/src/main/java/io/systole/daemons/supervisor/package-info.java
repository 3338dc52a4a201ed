/** Starts, watches and stops the processes that run a node's roles. */
@NullMarked
package io.systole.daemons.supervisor;

import org.jspecify.annotations.NullMarked;
