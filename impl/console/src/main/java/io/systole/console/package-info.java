/** The web console: one process that serves pages, the HTTP API and metrics. */
@NullMarked
package io.systole.console;

import org.jspecify.annotations.NullMarked;
