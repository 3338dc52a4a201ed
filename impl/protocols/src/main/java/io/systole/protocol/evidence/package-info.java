/** Recovery on evidence: when a node counts as off. Specified in {@code spec/evidence}. */
@NullMarked
package io.systole.protocol.evidence;

import org.jspecify.annotations.NullMarked;
