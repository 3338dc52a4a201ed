/** The commands of the web console. The console's classes are loaded only on use. */
@NullMarked
package io.systole.tools.console;

import org.jspecify.annotations.NullMarked;
