/** Which values of a CIB are secrets, and how an output hides them. */
@NullMarked
package io.systole.cib.secrets;

import org.jspecify.annotations.NullMarked;
