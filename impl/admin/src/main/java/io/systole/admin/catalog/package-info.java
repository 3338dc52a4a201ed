/** Describes each action once, for its command, its form and the HTTP API. */
@NullMarked
package io.systole.admin.catalog;

import org.jspecify.annotations.NullMarked;
