/** Checks configurations in files. */
@NullMarked
package io.systole.admin.verify;

import org.jspecify.annotations.NullMarked;
