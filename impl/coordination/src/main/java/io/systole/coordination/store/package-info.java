/** Keys, revisions, leases and transactions, as a pure function of the commands. */
@NullMarked
package io.systole.coordination.store;

import org.jspecify.annotations.NullMarked;
