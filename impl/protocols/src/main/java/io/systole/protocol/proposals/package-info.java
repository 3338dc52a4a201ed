/** Queues the controller's edits for the CIB manager, and proposes them in order. */
@NullMarked
package io.systole.protocol.proposals;

import org.jspecify.annotations.NullMarked;
