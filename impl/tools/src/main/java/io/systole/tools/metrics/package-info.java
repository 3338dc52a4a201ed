/** A node's metrics for Prometheus. */
@NullMarked
package io.systole.tools.metrics;

import org.jspecify.annotations.NullMarked;
