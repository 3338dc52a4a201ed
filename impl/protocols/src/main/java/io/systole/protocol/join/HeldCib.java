package io.systole.protocol.join;

import io.systole.kernel.ViewId;
import io.systole.protocol.cib.CibSummary;

/**
 * A node's report about the CIB that it holds.
 *
 * @param replicas the view of the CIB managers at the time of the report. After a view change a CIB
 *     manager accepts no change until the next synchronisation, so the report stays true within
 *     this view.
 */
public record HeldCib(CibSummary summary, ViewId replicas) {}
