/** The events on all nodes in a span of time, as a timeline or as an archive. */
@NullMarked
package io.systole.tools.report;

import org.jspecify.annotations.NullMarked;
