/**
 * The descent of a configuration, by which replicas notice that two parts of a cluster have both
 * taken changes. See docs/adr/0055.
 */
@NullMarked
package io.systole.cib.lineage;

import org.jspecify.annotations.NullMarked;
