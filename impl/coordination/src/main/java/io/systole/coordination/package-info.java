/** The shell of the store: request queues, the clock of leases, watches, and the journal. */
@NullMarked
package io.systole.coordination;

import org.jspecify.annotations.NullMarked;
