/** Connections to a node's daemons, and to a CIB in a cluster, a file or a server. */
@NullMarked
package io.systole.admin.access;

import org.jspecify.annotations.NullMarked;
