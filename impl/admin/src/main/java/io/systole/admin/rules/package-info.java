/** Evaluates the rules of a CIB. */
@NullMarked
package io.systole.admin.rules;

import org.jspecify.annotations.NullMarked;
