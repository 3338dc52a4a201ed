/** Tests of the console, against a real CIB manager. */
@NullMarked
package io.systole.tools.console;

import org.jspecify.annotations.NullMarked;
