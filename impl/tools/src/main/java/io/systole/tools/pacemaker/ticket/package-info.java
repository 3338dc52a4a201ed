/** Pacemaker's command crm_ticket, which shows, grants and revokes tickets. */
@NullMarked
package io.systole.tools.pacemaker.ticket;

import org.jspecify.annotations.NullMarked;
