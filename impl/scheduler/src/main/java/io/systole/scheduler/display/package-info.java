/**
 * The status display of {@code crm_mon} and {@code crm_simulate}, as text and as XML. Both read the
 * same {@link io.systole.scheduler.state.ClusterState}.
 */
@NullMarked
package io.systole.scheduler.display;

import org.jspecify.annotations.NullMarked;
