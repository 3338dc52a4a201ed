/** Pacemaker's cibsecret. */
@NullMarked
package io.systole.tools.pacemaker.secret;

import org.jspecify.annotations.NullMarked;
