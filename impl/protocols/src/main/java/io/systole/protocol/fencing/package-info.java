/**
 * The fencing protocol and the history of fencing operations.
 *
 * <p>Spec: {@code spec/fencing}, {@code spec/history}. Every fencer runs one {@link
 * io.systole.protocol.fencing.FencingMachine}. A fencer is the originator of the rounds that its
 * own clients request, and may run devices for the rounds of any fencer.
 */
@NullMarked
package io.systole.protocol.fencing;

import org.jspecify.annotations.NullMarked;
