/** The journals of all nodes, merged into one sequence of events with their causes. */
@NullMarked
package io.systole.admin.timeline;

import org.jspecify.annotations.NullMarked;
