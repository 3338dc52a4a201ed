/** Writes the records of questions as JSON. */
@NullMarked
package io.systole.admin.json;

import org.jspecify.annotations.NullMarked;
