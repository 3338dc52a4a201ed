/** Signs of life between the controllers. */
@NullMarked
package io.systole.protocol.signs;

import org.jspecify.annotations.NullMarked;
