/**
 * Pacemaker's remote protocol: its tools on other machines read and change the CIB through it. Each
 * command becomes a request of ours to the CIB manager, so that nothing is decided here.
 *
 * <p>Source: the messages between Pacemaker's tools and daemon, observed from outside; see
 * docs/reference/remote-protocol.md for what was seen.
 */
@NullMarked
package io.systole.daemons.remote;

import org.jspecify.annotations.NullMarked;
