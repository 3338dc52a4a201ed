/** Explains why a resource is where it is, and why a node is treated as it is. */
@NullMarked
package io.systole.admin.why;

import org.jspecify.annotations.NullMarked;
