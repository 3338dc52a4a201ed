/** {@code systole trace}: records, checks and shows the steps of all state machines. */
@NullMarked
package io.systole.tools.trace;

import org.jspecify.annotations.NullMarked;
