/**
 * Views of a process group on top of an engine that orders messages among processes and reports
 * nodes, processes and quorum separately: a pure core.
 */
@NullMarked
package io.systole.cluster.ring;

import org.jspecify.annotations.NullMarked;
