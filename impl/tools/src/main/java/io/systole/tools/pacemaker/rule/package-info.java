/** Pacemaker's commands for rules and dates: crm_rule and iso8601. */
@NullMarked
package io.systole.tools.pacemaker.rule;

import org.jspecify.annotations.NullMarked;
