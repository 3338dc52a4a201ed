/** Tests of the planner that its graphs leave out. */
@NullMarked
package io.systole.protocol.planning;

import org.jspecify.annotations.NullMarked;
