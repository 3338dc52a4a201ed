/** The commands of the web console. They load its classes only when they run. */
@NullMarked
package io.systole.tools.console;

import org.jspecify.annotations.NullMarked;
