/** Edits of the configuration as records, each with its command line. */
@NullMarked
package io.systole.admin.edits;

import org.jspecify.annotations.NullMarked;
