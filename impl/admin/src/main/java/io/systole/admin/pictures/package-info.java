/** Draws resources, plans and courses of events as SVG. */
@NullMarked
package io.systole.admin.pictures;

import org.jspecify.annotations.NullMarked;
