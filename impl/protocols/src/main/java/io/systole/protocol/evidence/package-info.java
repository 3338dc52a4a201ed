/**
 * Recovery on evidence: removes a node from the view as soon as a fence device shows that the node
 * has no power. Specified in {@code spec/evidence}.
 */
@NullMarked
package io.systole.protocol.evidence;

import org.jspecify.annotations.NullMarked;
