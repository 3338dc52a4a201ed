/** Pacemaker's command cibsecret, which keeps secrets out of the CIB. */
@NullMarked
package io.systole.tools.pacemaker.secret;

import org.jspecify.annotations.NullMarked;
