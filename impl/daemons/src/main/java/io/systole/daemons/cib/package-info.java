/** The CIB manager: the shell around a replica of the CIB. */
@NullMarked
package io.systole.daemons.cib;

import org.jspecify.annotations.NullMarked;
