/** Plans beside the operations that the ledger shows as under way. Spec: {@code spec/recovery}. */
@NullMarked
package io.systole.scheduler.underway;

import org.jspecify.annotations.NullMarked;
