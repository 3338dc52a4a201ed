/** How the states, events and effects of the machines are values of their specifications. */
@NullMarked
package io.systole.conformance.binding;

import org.jspecify.annotations.NullMarked;
