/** Tests of {@code protocol.nodes}. */
@NullMarked
package io.systole.protocol.nodes;

import org.jspecify.annotations.NullMarked;
