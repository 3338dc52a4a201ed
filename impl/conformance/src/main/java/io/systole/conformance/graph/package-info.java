/** The graph of the states of a model, as TLC reports it. */
@NullMarked
package io.systole.conformance.graph;

import org.jspecify.annotations.NullMarked;
