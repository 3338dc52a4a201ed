/** Runs OCF agents, fence agents and system services by their standard calling conventions. */
@NullMarked
package io.systole.agents;

import org.jspecify.annotations.NullMarked;
