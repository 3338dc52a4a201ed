/** {@code spec/recovery/Ledger.tla}, made of the code. */
@NullMarked
package io.systole.refinement.recovery;

import org.jspecify.annotations.NullMarked;
