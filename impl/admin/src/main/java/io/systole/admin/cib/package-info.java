/** Reads and builds parts of a CIB. It needs no connection. */
@NullMarked
package io.systole.admin.cib;

import org.jspecify.annotations.NullMarked;
