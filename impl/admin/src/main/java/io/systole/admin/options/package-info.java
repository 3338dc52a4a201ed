/** The options that a configuration may set. */
@NullMarked
package io.systole.admin.options;

import org.jspecify.annotations.NullMarked;
