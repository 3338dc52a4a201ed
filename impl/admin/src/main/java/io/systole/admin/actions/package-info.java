/** Actions that control resources and tickets: move, restart, clean up, revert and others. */
@NullMarked
package io.systole.admin.actions;

import org.jspecify.annotations.NullMarked;
