/** Tests of {@code protocol.leadership}. */
@NullMarked
package io.systole.protocol.leadership;

import org.jspecify.annotations.NullMarked;
