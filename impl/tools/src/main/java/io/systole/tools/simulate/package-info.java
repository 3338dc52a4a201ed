/** The commands that simulate a cluster: {@code systole simulate} and {@code crm_simulate}. */
@NullMarked
package io.systole.tools.simulate;

import org.jspecify.annotations.NullMarked;
