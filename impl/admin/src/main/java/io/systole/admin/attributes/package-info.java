/** Finds options, node attributes and tickets in a CIB. */
@NullMarked
package io.systole.admin.attributes;

import org.jspecify.annotations.NullMarked;
