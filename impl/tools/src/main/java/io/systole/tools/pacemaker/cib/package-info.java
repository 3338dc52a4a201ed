/** Pacemaker's commands for the CIB: cibadmin, crm_diff, crm_shadow and crm_verify. */
@NullMarked
package io.systole.tools.pacemaker.cib;

import org.jspecify.annotations.NullMarked;
