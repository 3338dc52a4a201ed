/** The warnings that a caller receives after a change was accepted. */
@NullMarked
package io.systole.admin.advice;

import org.jspecify.annotations.NullMarked;
