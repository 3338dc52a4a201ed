/** The HTTP API. */
@NullMarked
package io.systole.console.api;

import org.jspecify.annotations.NullMarked;
