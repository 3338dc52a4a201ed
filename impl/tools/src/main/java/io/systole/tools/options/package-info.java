/** {@code systole options}: lists the options that a CIB can set. */
@NullMarked
package io.systole.tools.options;

import org.jspecify.annotations.NullMarked;
