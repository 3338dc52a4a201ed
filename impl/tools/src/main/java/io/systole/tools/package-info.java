/** The entry points of the command line, its table of commands, help and manual pages. */
@NullMarked
package io.systole.tools;

import org.jspecify.annotations.NullMarked;
