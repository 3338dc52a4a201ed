/**
 * Pacemaker's remote protocol, by which Pacemaker's tools on other machines read and change the
 * CIB. Each command becomes a request to Systole's CIB manager, so nothing is decided here.
 *
 * <p>Source: the messages between Pacemaker's tools and daemon, observed from outside; see
 * docs/reference/remote-protocol.md for what was seen.
 */
@NullMarked
package io.systole.daemons.remote;

import org.jspecify.annotations.NullMarked;
