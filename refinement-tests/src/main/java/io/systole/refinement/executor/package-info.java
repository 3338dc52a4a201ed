/** The executor with its journal and agents, as {@code spec/executor} has it. */
@NullMarked
package io.systole.refinement.executor;

import org.jspecify.annotations.NullMarked;
