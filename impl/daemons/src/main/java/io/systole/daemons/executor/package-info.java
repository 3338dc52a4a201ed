/** The executor: it runs agents, repeats monitors, and stores and reports their results. */
@NullMarked
package io.systole.daemons.executor;

import org.jspecify.annotations.NullMarked;
