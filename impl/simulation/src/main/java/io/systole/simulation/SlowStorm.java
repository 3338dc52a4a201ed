package io.systole.simulation;

import com.google.common.collect.ImmutableMultiset;
import io.systole.kernel.Trace;
import io.systole.simulation.RecordedAgents.Pace;
import io.systole.simulation.calls.Finding;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * Random faults in a drawn layout, while operations and fencings take up to ten minutes. Faults
 * come in bursts, so that slow operations also get to their end.
 */
final class SlowStorm {

  private static final int BURSTS = 5;

  private final long seed;
  private final Draws draws;
  private final RecordedCluster cluster;
  private final EventInjector events;
  private final Bursts bursts;

  SlowStorm(long seed) {
    this(seed, Trace.NONE);
  }

  SlowStorm(long seed, Trace trace) {
    this.seed = seed;
    this.draws = new Draws(seed).fork(-2);
    Layout drawn = Scenario.drawn(seed).layout();
    Layout layout = draws.chance(300) ? drawn.enlarged(draws) : drawn;
    this.cluster = new RecordedCluster(layout, SimulationOptions.of(seed).quiet().withTrace(trace));
    this.events = new EventInjector(cluster);
    this.bursts = new Bursts(seed, cluster, events);
  }

  Verdict run(Set<Detail> details) {
    cluster.keep(details);
    List<Finding> findings = cluster.judge(this::script);
    return new Verdict(
        "storm " + seed,
        findings,
        bursts.extent(ImmutableMultiset.of()),
        () -> cluster.story(findings, details));
  }

  private void script() {
    Scenario.prepare(cluster, events);
    Draws times = draws.fork(1);
    int slowPerMille = 100 + draws.below(400);
    int failingPerMille = draws.chance(300) ? 40 : 0;
    cluster
        .agents()
        .pace(call ->
            Pace.drawn(
                time(
                    times,
                    call.is("probe") || call.isNotification() ? slowPerMille / 10 : slowPerMille),
                call.is("probe") || !times.chance(failingPerMille),
                times));
    for (int i = 0; i < BURSTS; i++) {
      bursts.run();
      lull();
    }
    cluster.agents().pace(_ -> Pace.QUICK);
    cluster.run().chaos().end();
    cluster.awaitQuiet();
    events.settle();
  }

  private static Duration time(Draws times, int slowPerMille) {
    if (!times.chance(slowPerMille)) {
      return times.between(Duration.ofMillis(10), Duration.ofMillis(1500));
    }
    return times.chance(200)
        ? times.between(Duration.ofMinutes(1), RecordedAgents.LONGEST)
        : times.seconds(5, 90);
  }

  private void lull() {
    cluster.runFor(Bursts.LENGTH);
    cluster.runFor(draws.seconds(1, 60));
    bursts.move();
    cluster.runFor(draws.seconds(1, 20));
    bursts.edit();
    cluster.runFor(draws.seconds(40, 200));
    events.mend();
    cluster.runFor(draws.seconds(1, 20));
  }
}
