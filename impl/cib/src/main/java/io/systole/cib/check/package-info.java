/** Checks of a CIB that a grammar cannot express. */
@NullMarked
package io.systole.cib.check;

import org.jspecify.annotations.NullMarked;
