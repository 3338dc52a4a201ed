/** The commands for constraints, options, fencing levels, alerts and whole files. */
@NullMarked
package io.systole.tools.configuration;

import org.jspecify.annotations.NullMarked;
