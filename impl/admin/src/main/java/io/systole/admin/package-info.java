/** Every question and action of an administrator. Nothing in this module prints. */
@NullMarked
package io.systole.admin;

import org.jspecify.annotations.NullMarked;
