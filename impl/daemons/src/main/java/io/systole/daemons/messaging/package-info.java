/**
 * The process that owns a node's embedded engine, and the client by which other roles use the
 * engine. If that process is lost, the node is lost, as with an external engine daemon.
 */
@NullMarked
package io.systole.daemons.messaging;

import org.jspecify.annotations.NullMarked;
