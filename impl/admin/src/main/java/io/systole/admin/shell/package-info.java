/** Runs scripts on this node, and on others by ssh. */
@NullMarked
package io.systole.admin.shell;

import org.jspecify.annotations.NullMarked;
