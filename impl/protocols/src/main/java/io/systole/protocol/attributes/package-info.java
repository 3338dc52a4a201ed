/**
 * Replicates node attributes to all nodes. Each node applies the changes in agreed order. When the
 * view changes, the members exchange and merge their attributes.
 */
@NullMarked
package io.systole.protocol.attributes;

import org.jspecify.annotations.NullMarked;
