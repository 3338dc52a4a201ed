/** Actions on nodes: set-up, drain, fencing. */
@NullMarked
package io.systole.admin.nodes;

import org.jspecify.annotations.NullMarked;
