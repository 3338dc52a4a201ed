/** Changes of a cluster. */
@NullMarked
package io.systole.admin.actions;

import org.jspecify.annotations.NullMarked;
