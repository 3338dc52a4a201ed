package io.systole.admin.incidents;

import com.google.common.collect.ImmutableList;
import io.systole.admin.past.Source;
import io.systole.admin.pictures.TimeChart;
import io.systole.admin.pictures.Tone;
import io.systole.admin.timeline.EventTexts;
import io.systole.admin.timeline.Timeline;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A failure and all that followed from it.
 *
 * @param number 1 for the newest
 * @param id of the event with which it began
 * @param noticed the time of that event
 * @param tasks the work that still needs a person
 * @param plans those of its plans that a reachable node keeps, the oldest first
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
    ImmutableList<Source> plans) {

  /** The action of the phase before the cluster noticed the failure. */
  public static final String DETECTION = "detection";

  /**
   * One step of the recovery.
   *
   * @param action {@code fence}, an operation such as {@code start}, or {@link #DETECTION}, whose
   *     duration is the configured upper bound
   * @param resource empty if it concerns a node
   * @param failure empty if it succeeded
   */
  public record Phase(
      String action,
      Optional<String> resource,
      String node,
      Instant begin,
      long millis,
      Optional<String> failure) {

    public String label() {
      return action.equals(DETECTION)
          ? DETECTION + " (at most)"
          : action + " " + resource.map(id -> id + " on ").orElse("") + node;
    }
  }

  /** The state of an outage. */
  public enum State {
    RESTORED,
    STILL_DOWN,
    /** The service works, or was stopped or deleted. The journals do not have the time. */
    ENDED
  }

  /**
   * The time in which a service did not work.
   *
   * @param undetectedMillis the longest time for which it may have been down before {@code since}
   * @param millis from {@code since}; empty unless it was restored
   */
  public record Outage(
      String service, Instant since, long undetectedMillis, State state, OptionalLong millis) {}

  /** A problem that the cluster cannot solve, and a command or step that helps. */
  public record Task(String problem, String remedy) {}

  Incident withPlans(ImmutableList<Source> kept) {
    return new Incident(number, id, noticed, summary, phases, outages, tasks, events, kept);
  }

  /** The phases and outages as bars on a time axis. */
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
        bars.add(TimeChart.Bar.of(label, from, from + outage.millis().getAsLong(), Tone.DOWN));
      } else if (outage.state() == State.STILL_DOWN) {
        bars.add(TimeChart.Bar.open(label, from, Tone.DOWN));
      }
    }
    for (Phase phase : phases) {
      long from = Duration.between(zero, phase.begin()).toMillis();
      boolean failed = phase.failure().isPresent();
      Tone tone = phase.action().equals(DETECTION) ? Tone.NEUTRAL : Tone.of(phase.action());
      bars.add(
          TimeChart.Bar.of(
              phase.label() + (failed ? " (failed)" : ""),
              from,
              from + phase.millis(),
              failed ? Tone.DOWN : tone));
    }
    return new TimeChart(
        "Incident: " + summary,
        "Noticed at " + EventTexts.TIME.format(noticed),
        "Time after " + EventTexts.TIME.format(zero),
        bars);
  }
}
