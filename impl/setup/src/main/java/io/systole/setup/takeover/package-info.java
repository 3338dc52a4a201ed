/** Replaces Pacemaker with Systole on a running cluster, or the other way round. */
@NullMarked
package io.systole.setup.takeover;

import org.jspecify.annotations.NullMarked;
