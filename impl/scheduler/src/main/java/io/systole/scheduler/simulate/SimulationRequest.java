package io.systole.scheduler.simulate;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.systole.scheduler.display.Section;
import io.systole.scheduler.state.Origin;
import java.util.OptionalLong;

/**
 * The steps and output of a simulation.
 *
 * @param plan whether a transition is planned
 * @param execute whether the transition is executed as well
 * @param quiet whether only explicitly requested output is shown
 * @param scores whether the scores are shown
 * @param utilization whether the nodes' capacities and the resources' utilization are shown
 * @param extras the sections that each status has beside nodes and resources
 * @param xmlFor the caller's command line, for an XML report; empty for a text report
 * @param time the time at which rules are evaluated, instead of the CIB's own or the clock's
 * @param timeText {@code time} as the user wrote it
 * @param origin where the CIB comes from
 * @param clock the current time, in seconds since the epoch
 * @param failures operations that shall fail
 */
@RecordBuilder
public record SimulationRequest(
    boolean plan,
    boolean execute,
    boolean quiet,
    boolean scores,
    boolean utilization,
    ImmutableSet<Section> extras,
    String xmlFor,
    OptionalLong time,
    String timeText,
    Origin origin,
    long clock,
    InjectedChanges injections,
    ImmutableList<InjectedOperation> failures)
    implements SimulationRequestBuilder.With {

  /** A request to plan and execute a saved CIB. The report omits scores and utilization. */
  public static SimulationRequest execution(long clock) {
    return new SimulationRequest(
        true,
        true,
        false,
        false,
        false,
        ImmutableSet.of(),
        "",
        OptionalLong.empty(),
        "",
        Origin.SAVED,
        clock,
        InjectedChanges.NONE,
        ImmutableList.of());
  }

  public SimulationRequest at(long newTime, String text) {
    return withTime(OptionalLong.of(newTime)).withTimeText(text);
  }
}
