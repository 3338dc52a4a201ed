/** TLA+ values, the common form in which the specifications and the code are compared. */
@NullMarked
package io.systole.conformance.tla;

import org.jspecify.annotations.NullMarked;
