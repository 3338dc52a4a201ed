/** Parses and evaluates the dates and rules of the configuration. */
@NullMarked
package io.systole.cib.rules;

import org.jspecify.annotations.NullMarked;
