/** The one list of all that needs attention, for every view of the cluster. */
@NullMarked
package io.systole.admin.problems;

import org.jspecify.annotations.NullMarked;
