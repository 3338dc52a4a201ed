/** Tests of values. */
@NullMarked
package io.systole.conformance.tla;

import org.jspecify.annotations.NullMarked;
