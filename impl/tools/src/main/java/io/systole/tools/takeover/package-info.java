/** Changes the manager of a running cluster from Pacemaker to Systole, and back. */
@NullMarked
package io.systole.tools.takeover;

import org.jspecify.annotations.NullMarked;
