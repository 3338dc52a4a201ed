/** A node's metrics in the format of Prometheus. */
@NullMarked
package io.systole.admin.metrics;

import org.jspecify.annotations.NullMarked;
