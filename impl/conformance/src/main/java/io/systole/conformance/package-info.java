/** Checks traces of any implementation against the specifications. */
@NullMarked
package io.systole.conformance;

import org.jspecify.annotations.NullMarked;
