/** Pacemaker's commands for resources: crm_resource and crm_failcount. */
@NullMarked
package io.systole.tools.pacemaker.resource;

import org.jspecify.annotations.NullMarked;
