/** Replaces Pacemaker on a running cluster, and goes back. */
@NullMarked
package io.systole.admin.takeover;

import org.jspecify.annotations.NullMarked;
