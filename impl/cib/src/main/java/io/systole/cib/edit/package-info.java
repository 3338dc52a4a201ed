/** Edits and patches of a CIB: how they are written, checked and applied. */
@NullMarked
package io.systole.cib.edit;

import org.jspecify.annotations.NullMarked;
