/** Computes the transition graph from a CIB, with the reasons for its decisions. */
@NullMarked
package io.systole.scheduler;

import org.jspecify.annotations.NullMarked;
