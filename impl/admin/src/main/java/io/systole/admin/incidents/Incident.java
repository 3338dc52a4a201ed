package io.systole.admin.incidents;

import com.google.common.collect.ImmutableList;
import io.systole.admin.pictures.StateColor;
import io.systole.admin.pictures.TimeChart;
import io.systole.admin.snapshots.Source;
import io.systole.admin.timeline.EventTexts;
import io.systole.admin.timeline.Timeline;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/**
 * A failure and all that followed from it.
 *
 * @param number 1 for the newest incident, so the number changes with each further incident
 * @param id the id of the incident's first event; unlike the number, it does not change
 * @param noticed the time of the first event
 * @param tasks the work that still needs a person
 * @param plans the incident's plans that a reachable node still keeps, the oldest first
 * @param change the administrator's change that led to the failure, or else the last change of the
 *     failed resource
 */
public record Incident(
    int number,
    String id,
    Instant noticed,
    String summary,
    ImmutableList<Phase> phases,
    ImmutableList<Outage> outages,
    ImmutableList<Task> tasks,
    ImmutableList<Timeline.Event> events,
    ImmutableList<Source> plans,
    Optional<Timeline.Event> change) {

  /** The {@code action} of a phase in which no fencing or operation of the incident ran. */
  public static final String WAIT = "wait";

  /** Labels a time without recorded activity, in which the service may already have been back. */
  public static final String UNKNOWN = "unknown";

  public static final String FENCE = "fence";

  /** Labels the time of an outage in which only the operations of other services ran. */
  public static final String OTHER_SERVICES = "other services";

  /** The {@code action} of the phase between a failure and its detection. */
  public static final String DETECTION = "detection";

  /**
   * One phase of the recovery, such as a fencing or the start of a resource.
   *
   * @param action {@code fence}, an operation such as {@code start}, or one of the constants {@link
   *     #WAIT}, {@link #UNKNOWN} and {@link #DETECTION}
   * @param resource empty if the phase concerns a node
   * @param node empty for a wait
   * @param millis the duration; for a detection, the longest time that it can have taken
   * @param failure empty if the phase succeeded
   * @param round only for a notify operation: the event it announces, such as {@code pre-promote}
   */
  public record Phase(
      String action,
      Optional<String> resource,
      String node,
      Instant begin,
      long millis,
      Optional<String> failure,
      Optional<String> round) {

    public String label() {
      return action.equals(DETECTION)
          ? DETECTION + " (at most)"
          : (action + " " + resource.map(id -> id + " on ").orElse("") + node).strip()
              + round.map(name -> " (" + name + ")").orElse("");
    }
  }

  public enum State {
    RESTORED,
    STILL_DOWN,
    /** The service has recovered, or was stopped or deleted. No event journal shows when. */
    ENDED
  }

  /**
   * The time in which a service did not work.
   *
   * @param undetectedMillis the longest time that the service may have been down before {@code
   *     since}
   * @param millis the duration from {@code since}; empty unless the service was restored
   * @param atMostMillis an upper bound of the duration, if the exact end is unknown
   * @param unobserved whether all nodes were lost, so that no node saw the outage begin. {@code
   *     since} is then the time at which the first node started again
   * @param shares the parts of the outage, which add up to {@code millis}
   */
  public record Outage(
      String service,
      Instant since,
      long undetectedMillis,
      State state,
      OptionalLong millis,
      OptionalLong atMostMillis,
      boolean unobserved,
      ImmutableList<Share> shares) {

    /** A sentence that states how long the service was down. */
    public String text() {
      return service
          + switch (state) {
            case STILL_DOWN -> " is still down";
            case RESTORED ->
                unobserved
                    ? " was down for an unknown time: at least "
                        + TimeChart.duration(millis.orElseThrow())
                        + ", at most "
                        + TimeChart.duration(longestMillis().orElseThrow())
                    : " was down for " + TimeChart.duration(millis.orElseThrow());
            case ENDED ->
                " was down for an unknown time"
                    + (atMostMillis.isEmpty()
                        ? ""
                        : ": at most " + TimeChart.duration(longestMillis().orElseThrow()));
          };
    }

    /** The earliest time at which the outage can have begun. Usually this is {@code since}. */
    public Instant earliest() {
      return unobserved ? since.minusMillis(undetectedMillis) : since;
    }

    /** The longest that the outage can have lasted; empty if no limit is known. */
    public OptionalLong longestMillis() {
      OptionalLong rest = millis.isPresent() ? millis : atMostMillis;
      return rest.isPresent() && unobserved
          ? OptionalLong.of(undetectedMillis + rest.getAsLong())
          : rest;
    }

    /** The parts of the outage as text, such as {@code fence 2 s, start 1 s, wait 60 ms}. */
    public String sharesText() {
      return shares.stream()
          .map(one -> one.action() + " " + TimeChart.duration(one.millis()))
          .collect(Collectors.joining(", "));
    }
  }

  /**
   * How much of an outage was spent on one kind of work, such as fencing or starting.
   *
   * @param action the kind of work, such as "fence", "start" or "wait". The value "other services"
   *     means that only operations of other services ran
   */
  public record Share(String action, long millis) {}

  /** A problem that the cluster cannot solve, and a command or step that helps. */
  public record Task(String problem, String remedy) {}

  Incident withPlans(ImmutableList<Source> kept) {
    return new Incident(number, id, noticed, summary, phases, outages, tasks, events, kept, change);
  }

  public TimeChart chart() {
    Instant zero =
        phases.stream()
            .map(Phase::begin)
            .min(Comparator.naturalOrder())
            .filter(noticed::isAfter)
            .orElse(noticed);
    List<TimeChart.Bar> bars = new ArrayList<>();
    for (Outage outage : outages) {
      long from = Duration.between(zero, outage.since()).toMillis();
      String label = outage.service() + " is down";
      if (outage.millis().isPresent()) {
        bars.add(
            TimeChart.Bar.of(label, from, from + outage.millis().getAsLong(), StateColor.DOWN));
      } else if (outage.atMostMillis().isPresent()) {
        long latest = from + outage.atMostMillis().getAsLong();
        bars.add(TimeChart.Bar.of(label + " (at most)", from, latest, StateColor.DOWN));
      } else if (outage.state() == State.STILL_DOWN) {
        bars.add(TimeChart.Bar.open(label, from, StateColor.DOWN));
      }
    }
    for (Phase phase : phases) {
      long from = Duration.between(zero, phase.begin()).toMillis();
      boolean failed = phase.failure().isPresent();
      StateColor tone =
          List.of(DETECTION, WAIT, UNKNOWN).contains(phase.action())
              ? StateColor.NEUTRAL
              : StateColor.of(phase.action());
      bars.add(
          TimeChart.Bar.of(
              phase.label() + (failed ? " (failed)" : ""),
              from,
              from + phase.millis(),
              failed ? StateColor.DOWN : tone));
    }
    return new TimeChart(
        "Incident: " + summary,
        "Noticed at " + EventTexts.TIME.format(noticed),
        "Time after " + EventTexts.TIME.format(zero),
        bars);
  }
}
