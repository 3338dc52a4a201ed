package io.systole.simulation;

import com.google.common.collect.ImmutableMultiset;
import io.systole.simulation.calls.Call;
import io.systole.simulation.calls.Finding;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * Faults in a drawn layout, while a {@link HostilePlanner} damages plans. Only the promises are
 * checked. Afterwards the real plans have to bring the cluster to rest.
 */
final class HostileStorm {

  /** The name of the count of added operations that have reached an agent. */
  static final String ADDED_CALLS = "added calls of agents";

  private final long seed;
  private final Draws draws;
  private final HostilePlanner planner;
  private final RecordedCluster cluster;
  private final EventInjector events;
  private final Bursts bursts;
  private int addedCalls;

  HostileStorm(long seed) {
    this.seed = seed;
    this.draws = new Draws(seed).fork(-2);
    Layout layout = Scenario.drawn(seed).layout().enlarged(draws);
    this.planner = new HostilePlanner(layout, draws.fork(2));
    this.cluster =
        new RecordedCluster(
            layout, SimulationOptions.of(seed).quiet().withSabotage(planner).withTrace(planner));
    this.events = new EventInjector(cluster);
    this.bursts = new Bursts(seed, cluster, events);
  }

  Verdict run(Set<Detail> details) {
    cluster.keep(details);
    List<Finding> findings = cluster.judgePromises(this::script);
    ImmutableMultiset.Builder<String> counts = ImmutableMultiset.builder();
    planner.damage().forEach(damage -> counts.add(damage.name()));
    return new Verdict(
        "damage " + seed,
        findings,
        bursts.extent(counts.addCopies(ADDED_CALLS, addedCalls).build()),
        () -> cluster.story(findings, details));
  }

  private void script() {
    Scenario.prepare(cluster, events);
    Draws times = draws.fork(1);
    cluster.agents().pace(call -> pace(call, times));
    planner.begin(200 + draws.below(700), cluster.recorder()::note);
    // The first seeds are short enough for a quick test.
    for (int i = 0; i < 2 + Math.floorMod(seed, 5); i++) {
      bursts.run();
      for (int move = 0; move < 3; move++) {
        bursts.move();
        cluster.runFor(draws.seconds(2, 20));
      }
    }
    planner.end();
    cluster.agents().pace(_ -> RecordedAgents.Pace.QUICK);
    cluster.run().chaos().end();
    // The DC rests after a plan that lacks actions, until any event makes it plan again.
    events.inject(new Event(Event.Type.ATTRIBUTE, ""));
    cluster.awaitQuiet();
    // A plan that stops a machine too early makes a stop in its guest fail. That bans the guest.
    if (cluster.cib().stream()
        .flatMap(Element::descendants)
        .anyMatch(one -> one.attribute("name", "").matches("fail-count-.*#stop_0"))) {
      events.inject(new Event(Event.Type.CLEANUP, ""));
    }
    events.settle();
  }

  private RecordedAgents.Pace pace(Call call, Draws times) {
    addedCalls += call.parameters().containsKey(HostilePlanner.ADDED) ? 1 : 0;
    return RecordedAgents.Pace.drawn(
        times.chance(call.is("probe") || call.isNotification() ? 20 : 200)
            ? times.seconds(5, 60)
            : times.between(Duration.ofMillis(10), Duration.ofMillis(1500)),
        true,
        times);
  }
}
