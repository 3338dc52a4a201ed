/** Secret parameters, which are stored outside the CIB. */
@NullMarked
package io.systole.node.secrets;

import org.jspecify.annotations.NullMarked;
