/** Pacemaker's crm_ticket. */
@NullMarked
package io.systole.tools.pacemaker.ticket;

import org.jspecify.annotations.NullMarked;
