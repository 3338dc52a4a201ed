/** The commands for the options of a configuration. */
@NullMarked
package io.systole.tools.options;

import org.jspecify.annotations.NullMarked;
