package io.systole.kernel.trace;

import com.google.common.collect.ImmutableList;

/**
 * The result of a {@link TraceReader}.
 *
 * @param steps how many steps were read
 * @param faults how many lines recorded a fault
 * @param problems empty for a good trace; reading stops at {@link TraceReader#MAX_PROBLEMS}
 */
public record TraceReport(long steps, long faults, ImmutableList<TraceProblem> problems) {}
