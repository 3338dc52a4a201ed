/** The DC's ledger of operations that have begun, and their orders. Spec: {@code spec/recovery}. */
@NullMarked
package io.systole.protocol.operations;

import org.jspecify.annotations.NullMarked;
