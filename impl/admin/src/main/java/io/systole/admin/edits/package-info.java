/** Edits of the configuration. Each edit is a record that can write itself as a command line. */
@NullMarked
package io.systole.admin.edits;

import org.jspecify.annotations.NullMarked;
