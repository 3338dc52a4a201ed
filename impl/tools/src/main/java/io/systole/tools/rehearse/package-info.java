/** {@code systole rehearse}: which failures stop which service of a configuration. */
@NullMarked
package io.systole.tools.rehearse;

import org.jspecify.annotations.NullMarked;
