/** The base of every state machine: steps, effects, invariants and the trace. */
@NullMarked
package io.systole.kernel;

import org.jspecify.annotations.NullMarked;
