package io.systole.admin.rehearse;

import com.google.common.base.Suppliers;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.SetMultimap;
import io.systole.admin.pictures.StateColor;
import io.systole.admin.pictures.TimeChart;
import io.systole.admin.pictures.TimeChart.Bar;
import io.systole.cib.edit.CibEdit;
import io.systole.kernel.Task;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.simulate.SimulationUntilStable;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Simulates each failure alone, then pairs of failures, and tests which changes would help. */
public final class Rehearsal {
  /** The most remedies tried per stopped service. Each try simulates the failures again. */
  private static final int MAX_CANDIDATES = 60;

  private final Element cib;
  private final SettledCluster stage;
  private final Map<Remedy, Optional<SettledCluster>> changed = new HashMap<>();
  private final SetMultimap<Failure, String> stoppedAlone = HashMultimap.create();
  private final Map<List<Object>, Stoppage> stoppages = new LinkedHashMap<>();
  private final Map<String, Outage> outages = new TreeMap<>();
  private final OutagesByCause groups = new OutagesByCause();
  private final Supplier<SettledCluster> complete;
  private Optional<Worst> worst = Optional.empty();

  /**
   * A service that stays down after one or two simulated failures.
   *
   * @param similar how many other pairs of failures stop the service for the same causes
   * @param remedies configuration changes, each of which would keep the service running
   */
  public record Stoppage(
      String service,
      List<String> failures,
      int similar,
      List<String> causes,
      List<String> remedies) {}

  /** The longest outage of a service, and the failures that cause it. */
  public record Outage(String service, long millis, List<String> failures) {}

  public record Findings(
      int played,
      long possible,
      List<String> warnings,
      List<Stoppage> stoppages,
      List<Outage> outages,
      List<String> absent,
      List<Group> groups) {
    public boolean hasSinglePoint() {
      return stoppages.stream().anyMatch(one -> one.failures().size() == 1);
    }
  }

  /** The single failure that stops the most services. The longest outage breaks a tie. */
  public record Worst(Failure failure, FailureSimulation.Result result) {
    static final Comparator<Worst> ORDER =
        Comparator.<Worst>comparingInt(one -> one.result.stopped().size())
            .thenComparingLong(one -> one.result.outages().values().stream().reduce(0L, Math::max));

    /** Charts the failure and the recovery. Monitors and notifications are left out. */
    public TimeChart chart() {
      long noticed = result.noticedMillis();
      List<Bar> bars =
          new ArrayList<>(List.of(Bar.of("detect the failure", 0, noticed, StateColor.NEUTRAL)));
      result.steps().stream()
          .filter(
              step -> Task.of(step.task()) != Task.MONITOR && Task.of(step.task()) != Task.NOTIFY)
          .sorted(Comparator.comparingLong(SimulationUntilStable.Timed::fromMillis))
          .forEach(step -> bars.add(bar(step, noticed)));
      result
          .stopped()
          .forEach(service -> bars.add(Bar.open(service + " stays down", 0, StateColor.DOWN)));
      List<String> effects = new ArrayList<>(result.causes());
      result.outages().entrySet().stream()
          .max(Map.Entry.comparingByValue())
          .ifPresent(one ->
              effects.add(
                  String.format(
                      Locale.ROOT,
                      "longest outage: %s, %.1f s",
                      one.getKey(),
                      one.getValue() / 1000.0)));
      return new TimeChart(
          "Rehearsal: " + failure.text(),
          "The worst single failure"
              + effects.stream().map(one -> "; " + one).collect(Collectors.joining()),
          "Estimated time after the failure",
          bars);
    }

    private static Bar bar(SimulationUntilStable.Timed step, long noticed) {
      boolean fencing = step.resource().isEmpty();
      return Bar.of(
          fencing
              ? "fence " + step.node()
              : step.task() + " " + step.resource() + " on " + step.node(),
          noticed + step.fromMillis(),
          noticed + step.toMillis(),
          StateColor.of(step.task()));
    }
  }

  public Rehearsal(Element cib, long now) {
    this.cib = cib;
    this.stage = new SettledCluster(cib, now);
    this.complete = Suppliers.memoize(stage::complete);
  }

  /**
   * Simulates each failure alone, and then at most {@code pairs} sequences of two failures. Every
   * run picks the same sequences. {@code progress} receives the percentage that is done.
   */
  public Findings run(int pairs, IntConsumer progress) {
    ImmutableList<Failure> all = Failure.all(stage.cluster());
    long possible = (long) all.size() * all.size();
    List<List<Failure>> courses = new ArrayList<>(Lists.partition(all, 1));
    (possible <= pairs
            ? LongStream.range(0, possible)
            : new Random(1).longs(0, possible).distinct().limit(pairs).sorted())
        .forEach(number ->
            courses.add(
                List.of(
                    all.get((int) (number / all.size())), all.get((int) (number % all.size())))));
    for (int done = 0; done < courses.size(); done++) {
      play(courses.get(done));
      progress.accept((int) (100L * (done + 1) / courses.size()));
    }
    return new Findings(
        courses.size(),
        possible + all.size(),
        warnings(),
        List.copyOf(stoppages.values()),
        List.copyOf(outages.values()),
        stage.absent(),
        groups.all());
  }

  public Optional<Worst> worst() {
    return worst;
  }

  private void play(List<Failure> failures) {
    FailureSimulation.Result result = stage.play(failures);
    List<String> words = failures.stream().map(Failure::text).toList();
    boolean single = failures.size() == 1;
    List<String> stopped =
        result.stopped().stream()
            .filter(service ->
                failures.stream().noneMatch(one -> stoppedAlone.containsEntry(one, service)))
            .toList();
    Set<String> evenWithAllNodes =
        stopped.isEmpty() || stage.absent().isEmpty()
            ? result.stopped()
            : complete.get().play(failures).stopped();
    for (String service : stopped) {
      Stoppage stoppage =
          stoppages.compute(
              List.of(service, single ? failures : result.causes()),
              (_, known) ->
                  known == null
                      ? new Stoppage(
                          service, words, 0, result.causes(), remedies(service, failures))
                      : new Stoppage(
                          service,
                          known.failures,
                          known.similar + 1,
                          known.causes,
                          known.remedies));
      if (evenWithAllNodes.contains(service)) {
        groups.add(stoppage, words);
      } else {
        groups.addForAbsence(stoppage, words, stage.absent());
      }
    }
    result
        .outages()
        .forEach((service, millis) ->
            outages.merge(
                service,
                new Outage(service, millis, words),
                (old, next) -> next.millis > old.millis ? next : old));
    if (single) {
      stoppedAlone.putAll(failures.getFirst(), result.stopped());
      worst =
          Stream.concat(worst.stream(), Stream.of(new Worst(failures.getFirst(), result)))
              .max(Worst.ORDER);
    }
  }

  /**
   * Finds the configuration changes that let a service survive the failures. Each change is tested
   * with all resources still in place. Otherwise a change could seem to help just by moving the
   * service off the failing node.
   */
  private List<String> remedies(String service, List<Failure> failures) {
    Element settled = stage.cluster().cib();
    return Remedy.candidates(cib, service).stream()
        .limit(MAX_CANDIDATES)
        .filter(remedy ->
            changed
                .computeIfAbsent(
                    remedy,
                    _ ->
                        Remedy.edited(settled, remedy.edits().toArray(CibEdit[]::new))
                            .map(stage::with))
                .filter(other -> !other.play(failures).stopped().contains(service))
                .isPresent())
        .map(Remedy::text)
        .toList();
  }

  private List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    if (!stage.cluster().options().fencing()) {
      warnings.add(
          "fencing is disabled: a node that is cut off goes on, and its services" + " run twice");
    }
    if (!stage.isAtRest()) {
      warnings.add("the cluster does not come to rest; look for a cycle in the constraints");
    }
    List<String> down =
        List.copyOf(Maps.filterValues(Services.working(stage.cluster()), works -> !works).keySet());
    if (!down.isEmpty()) {
      warnings.add(
          String.join(", ", down)
              + (down.size() == 1 ? " does" : " do")
              + " not run even without a failure"
              + (stage.cluster().quorate() || stage.absent().isEmpty()
                  ? ""
                  : ", and there is no quorum without " + String.join(", ", stage.absent()))
              + "; see systole why "
              + down.getFirst());
    }
    return warnings;
  }
}
