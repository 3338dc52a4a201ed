/** Computes plans and states on the whole CIB, and filters them for a user afterwards. */
@NullMarked
package io.systole.admin.view;

import org.jspecify.annotations.NullMarked;
