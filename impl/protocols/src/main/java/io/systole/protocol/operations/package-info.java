/** The ledger of operations: the DC's record of what has begun. Spec: {@code spec/recovery}. */
@NullMarked
package io.systole.protocol.operations;

import org.jspecify.annotations.NullMarked;
