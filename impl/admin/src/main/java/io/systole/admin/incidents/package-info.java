/** The outages in a timeline, with their phases and the work that is left. */
@NullMarked
package io.systole.admin.incidents;

import org.jspecify.annotations.NullMarked;
