/** Runs scripts on this machine and, by ssh, on other nodes. */
@NullMarked
package io.systole.tools.shell;

import org.jspecify.annotations.NullMarked;
