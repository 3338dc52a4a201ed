/** The configuration as a file: export and apply. */
@NullMarked
package io.systole.admin.file;

import org.jspecify.annotations.NullMarked;
