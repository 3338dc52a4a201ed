/** The programs of the command line: they list all commands, and make help and manual pages. */
@NullMarked
package io.systole.tools;

import org.jspecify.annotations.NullMarked;
