/** The present state of nodes and resources. */
@NullMarked
package io.systole.admin.status;

import org.jspecify.annotations.NullMarked;
