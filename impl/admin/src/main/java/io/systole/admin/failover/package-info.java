/** Expected outages, from plans and from the durations that the cluster has measured. */
@NullMarked
package io.systole.admin.failover;

import org.jspecify.annotations.NullMarked;
