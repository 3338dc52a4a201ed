/** The operations in the status section: those that have ended, and those that are under way. */
@NullMarked
package io.systole.cib.history;

import org.jspecify.annotations.NullMarked;
