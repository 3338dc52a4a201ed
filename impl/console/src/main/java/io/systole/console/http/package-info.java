/** An HTTP server with limits. It knows neither users nor clusters. */
@NullMarked
package io.systole.console.http;

import org.jspecify.annotations.NullMarked;
