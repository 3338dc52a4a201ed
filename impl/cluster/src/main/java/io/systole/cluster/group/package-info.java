/**
 * Process groups on top of a cluster of nodes. This pure core serves every engine that orders
 * messages among nodes.
 */
@NullMarked
package io.systole.cluster.group;

import org.jspecify.annotations.NullMarked;
