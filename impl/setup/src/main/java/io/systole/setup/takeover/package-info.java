/** Replaces Pacemaker on a running cluster, and goes back. */
@NullMarked
package io.systole.setup.takeover;

import org.jspecify.annotations.NullMarked;
