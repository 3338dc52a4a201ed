/** Writes the results of an administrator's questions as JSON. */
@NullMarked
package io.systole.admin.json;

import org.jspecify.annotations.NullMarked;
