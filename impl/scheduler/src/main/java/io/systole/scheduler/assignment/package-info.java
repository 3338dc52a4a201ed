/** Decides which node and role each resource gets. */
@NullMarked
package io.systole.scheduler.assignment;

import org.jspecify.annotations.NullMarked;
