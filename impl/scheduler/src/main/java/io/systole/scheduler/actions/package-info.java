/** The scheduler phase that creates every action that a plan might need. */
@NullMarked
package io.systole.scheduler.actions;

import org.jspecify.annotations.NullMarked;
