/** Selects the alert agents for an event, and builds their environment. */
@NullMarked
package io.systole.cib.alerts;

import org.jspecify.annotations.NullMarked;
