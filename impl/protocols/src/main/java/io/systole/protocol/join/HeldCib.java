package io.systole.protocol.join;

import io.systole.kernel.ViewId;
import io.systole.protocol.cib.CibSummary;

/**
 * A node's report about its copy of the CIB, from which the DC chooses the best copy.
 *
 * @param replicas the view of the CIB managers when the report was made. After a view change they
 *     accept no edits until the DC synchronizes them, so the report cannot become outdated.
 */
public record HeldCib(CibSummary summary, ViewId replicas) {}
