/** The cluster as the CIB describes it: its configuration and its running resources. */
@NullMarked
package io.systole.scheduler.state;

import org.jspecify.annotations.NullMarked;
