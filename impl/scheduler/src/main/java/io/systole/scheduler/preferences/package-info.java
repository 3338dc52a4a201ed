/** The preferences of the configuration: locations, colocations and orderings. */
@NullMarked
package io.systole.scheduler.preferences;

import org.jspecify.annotations.NullMarked;
