/** The shell of the store: requests that wait, the clock of leases, watches, the journal. */
@NullMarked
package io.systole.coordination;

import org.jspecify.annotations.NullMarked;
