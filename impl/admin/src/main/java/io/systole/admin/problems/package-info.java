/** Lists the problems of a cluster. Every display of the cluster uses this one list. */
@NullMarked
package io.systole.admin.problems;

import org.jspecify.annotations.NullMarked;
