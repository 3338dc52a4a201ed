/**
 * The lineage of a configuration, by which replicas detect that two partitions of a cluster have
 * both accepted changes. See docs/adr/0055.
 */
@NullMarked
package io.systole.cib.lineage;

import org.jspecify.annotations.NullMarked;
