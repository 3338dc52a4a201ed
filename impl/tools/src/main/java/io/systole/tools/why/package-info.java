/** The commands that explain the cluster's decisions, and preview a change. */
@NullMarked
package io.systole.tools.why;

import org.jspecify.annotations.NullMarked;
