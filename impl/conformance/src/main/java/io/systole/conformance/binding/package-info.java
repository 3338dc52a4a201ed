/** Converts the machines' states, events and effects into values of their specifications. */
@NullMarked
package io.systole.conformance.binding;

import org.jspecify.annotations.NullMarked;
