/** {@code systole store ...}: inspects, saves and restores the store for applications. */
@NullMarked
package io.systole.tools.store;

import org.jspecify.annotations.NullMarked;
