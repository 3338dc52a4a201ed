/** Pacemaker's commands for fencing: stonith_admin and dlm_stonith. */
@NullMarked
package io.systole.tools.pacemaker.fencing;

import org.jspecify.annotations.NullMarked;
