package io.systole.protocol.join;

import io.systole.kernel.ViewId;
import io.systole.protocol.cib.CibSummary;

/**
 * A node's report about its copy of the CIB.
 *
 * @param replicas the view of the CIB managers at the time of the report. In a new view, the CIB
 *     accepts no changes until the DC synchronizes the replicas. So the summary stays valid.
 */
public record HeldCib(CibSummary summary, ViewId replicas) {}
