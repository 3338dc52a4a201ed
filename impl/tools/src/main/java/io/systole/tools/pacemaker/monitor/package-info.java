/** Pacemaker's status display, crm_mon. */
@NullMarked
package io.systole.tools.pacemaker.monitor;

import org.jspecify.annotations.NullMarked;
