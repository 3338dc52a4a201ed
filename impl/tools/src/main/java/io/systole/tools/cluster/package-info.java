/** The commands that set up, check, update, back up and restore a cluster. */
@NullMarked
package io.systole.tools.cluster;

import org.jspecify.annotations.NullMarked;
