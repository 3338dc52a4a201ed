/** The commands {@code systole store ...}. */
@NullMarked
package io.systole.tools.store;

import org.jspecify.annotations.NullMarked;
