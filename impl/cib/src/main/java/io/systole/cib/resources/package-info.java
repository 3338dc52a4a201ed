/**
 * The resolved configuration: the meaning of resources, nodes and constraints after templates,
 * references, rules and defaults are applied. All modules use these readers, so that all decide by
 * the same facts.
 */
@NullMarked
package io.systole.cib.resources;

import org.jspecify.annotations.NullMarked;
