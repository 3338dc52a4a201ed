/** Tests of {@code protocol.status}. */
@NullMarked
package io.systole.protocol.status;

import org.jspecify.annotations.NullMarked;
