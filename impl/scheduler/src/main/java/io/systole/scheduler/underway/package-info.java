/** Lets a plan account for the running operations in the ledger. Spec: {@code spec/recovery}. */
@NullMarked
package io.systole.scheduler.underway;

import org.jspecify.annotations.NullMarked;
