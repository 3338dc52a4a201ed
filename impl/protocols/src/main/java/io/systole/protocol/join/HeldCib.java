package io.systole.protocol.join;

import io.systole.kernel.ViewId;
import io.systole.protocol.cib.CibSummary;

/**
 * A node's report about the CIB that it holds.
 *
 * @param replicas the view of the CIB managers at the time of the report. After a change of that
 *     view, the CIB can't change until the DC has synchronized it, so the summary remains valid.
 */
public record HeldCib(CibSummary summary, ViewId replicas) {}
