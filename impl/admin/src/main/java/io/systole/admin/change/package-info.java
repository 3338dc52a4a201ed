/** Previews an action, applies it, and waits for its result. */
@NullMarked
package io.systole.admin.change;

import org.jspecify.annotations.NullMarked;
