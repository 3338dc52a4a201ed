package io.systole.protocol.join;

import io.systole.kernel.ViewId;
import io.systole.protocol.cib.CibSummary;

/**
 * A node's report about the CIB that it holds.
 *
 * @param replicas the view of the CIB managers at the time of the report. In a new view they accept
 *     no change until they are synchronised, so the summary stays current until then.
 */
public record HeldCib(CibSummary summary, ViewId replicas) {}
