/** Orders the actions, and derives which of them are required or impossible. */
@NullMarked
package io.systole.scheduler.ordering;

import org.jspecify.annotations.NullMarked;
