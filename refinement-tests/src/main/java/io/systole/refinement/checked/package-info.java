/** Results of TLC that are stored under a hash of their inputs (ADR 45). */
@NullMarked
package io.systole.refinement.checked;

import org.jspecify.annotations.NullMarked;
