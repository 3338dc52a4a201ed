/**
 * The fencing protocol and the history of fencing operations. Every fencer runs one {@link
 * io.systole.protocol.fencing.FencingMachine}. It leads the fencings that its own clients request,
 * and may run its devices for the fencings of any fencer.
 *
 * <p>Spec: {@code spec/fencing}, {@code spec/history}.
 */
@NullMarked
package io.systole.protocol.fencing;

import org.jspecify.annotations.NullMarked;
