package io.systole.simulation;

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
  private final Layout layout;
  private final RecordedCluster cluster;
  private final EventInjector events;
  private final Bursts bursts;

  SlowStorm(long seed) {
    this(seed, Trace.NONE);
  }

  SlowStorm(long seed, Trace trace) {
    this.seed = seed;
    this.draws = new Draws(seed).fork(-2);
    Layout sized = draws.chance(500) ? Layout.drawn(seed).enlarged(draws) : Layout.drawn(seed);
    // Each subject has watches in its every third turn.
    this.layout = seed / Layout.SUBJECTS.size() % 3 == 2 ? sized.watched() : sized;
    this.cluster = new RecordedCluster(layout, SimulationOptions.of(seed).quiet().with(trace));
    this.events = new EventInjector(cluster);
    this.bursts = new Bursts(seed, cluster, events);
  }

  Verdict run(Set<Detail> details) {
    cluster.keep(details);
    List<Finding> findings = cluster.judge(this::script);
    return new Verdict(
        "storm " + seed, findings, bursts.faults(), () -> cluster.story(findings, details));
  }

  private void script() {
    new Scenario(seed, false).prepare(cluster, events);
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
    events.mend();
    cluster.awaitRest();
    events.checkAllTaken();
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
    // The ticket is part of the status, so a grant to a split cluster may be lost.
    cluster.runFor(Bursts.LENGTH);
    events.grant();
    cluster.runFor(draws.seconds(1, 60));
    bursts.move();
    cluster.runFor(draws.seconds(1, 20));
    events.inject(
        draws.pick(
            List.of(
                new Event(Event.Type.MAINTENANCE, ""),
                new Event(Event.Type.REVOKE, ""),
                new Event(Event.Type.ATTRIBUTE, ""),
                new Event(Event.Type.BREAK, bursts.anyPrimitive()))));
    cluster.runFor(draws.seconds(40, 200));
    events.mend();
    cluster.runFor(draws.seconds(1, 20));
  }
}
