/** Plans, executes and reports on copies of a cluster's state, as {@code crm_simulate} does. */
@NullMarked
package io.systole.scheduler.simulate;

import org.jspecify.annotations.NullMarked;
