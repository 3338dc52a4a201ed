/** Actions on nodes: standby, maintenance, drain, fencing. */
@NullMarked
package io.systole.admin.nodes;

import org.jspecify.annotations.NullMarked;
