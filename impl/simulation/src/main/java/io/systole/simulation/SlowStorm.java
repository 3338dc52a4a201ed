package io.systole.simulation;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.Trace;
import io.systole.simulation.RecordedAgents.Pace;
import io.systole.simulation.calls.Finding;
import io.systole.simulation.calls.Incident.Kind;
import io.systole.simulation.calls.Service;
import io.systole.simulation.calls.Span;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * Random faults in a drawn layout, while operations and fencings take up to ten minutes. Faults
 * come in bursts, so that slow operations also get to their end.
 */
final class SlowStorm {

  private static final int BURSTS = 5;
  private static final Duration BURST = Duration.ofSeconds(60);

  /** The longest fault of {@link Chaos}, and the time to find together after it. */
  private static final Duration TURMOIL = Duration.ofSeconds(90);

  /** These faults hold nothing up, so all checks apply beside them. */
  private static final ImmutableList<FaultKind> CLEAN =
      ImmutableList.of(
          FaultKind.NODE_CRASH,
          FaultKind.DAEMON_KILL,
          FaultKind.CORE_KILL,
          FaultKind.RESOURCE_FAILURE,
          FaultKind.CLOCK_STEP,
          FaultKind.CONFIGURATION_CHANGE);

  private final long seed;
  private final Draws draws;
  private final Layout layout;
  private final FaultOptions options;
  private final RecordedCluster cluster;
  private final Recorder recorder;
  private final EventInjector events;
  private int strikes;
  private int faults;

  SlowStorm(long seed) {
    this(seed, Trace.NONE);
  }

  SlowStorm(long seed, Trace trace) {
    this.seed = seed;
    this.draws = new Draws(seed).fork(-2);
    Layout sized = draws.chance(500) ? Layout.drawn(seed).enlarged(draws) : Layout.drawn(seed);
    // Each subject has watches in its every third turn.
    this.layout = seed / Layout.SUBJECTS.size() % 3 == 2 ? sized.watched() : sized;
    FaultOptions drawn = FaultOptions.drawn(seed);
    // The checks rely on acknowledged edits, which a lying disk may lose.
    this.options =
        draws.chance(400)
            ? FaultOptions.of(draws.seconds(3, 25), CLEAN.toArray(FaultKind[]::new))
            : FaultOptions.of(
                drawn.between(),
                drawn.kinds().stream()
                    .filter(kind -> kind != FaultKind.DISK_LIES)
                    .toArray(FaultKind[]::new));
    this.cluster = new RecordedCluster(layout, SimulationOptions.of(seed).quiet().with(trace));
    this.recorder = cluster.recorder();
    this.events = new EventInjector(cluster);
  }

  Verdict run(Set<Detail> details) {
    cluster.keep(details);
    List<Finding> findings = cluster.judge(this::script);
    return new Verdict(
        "storm " + seed,
        findings,
        faults + cluster.run().chaos().faults(),
        () -> cluster.story(findings, details));
  }

  private void script() {
    new Scenario(seed, false).prepare(cluster, events);
    Draws times = draws.fork(1);
    int slowPerMille = 100 + draws.below(400);
    int failingPerMille = draws.chance(300) ? 40 : 0;
    cluster
        .agents()
        .pace(call ->
            new Pace(
                time(
                    times,
                    call.is("probe") || call.isNotification() ? slowPerMille / 10 : slowPerMille),
                call.is("probe") || !times.chance(failingPerMille)));
    for (int i = 0; i < BURSTS; i++) {
      burst();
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

  private void burst() {
    move();
    for (ScheduledFault fault : ScheduledFault.drawn(draws, options, BURST)) {
      cluster.run().time().after(fault.at(), () -> strike(fault));
    }
    cluster.runFor(BURST.plusSeconds(1));
    events.mend();
  }

  private void lull() {
    // The ticket is part of the status, so a grant to a split cluster may be lost.
    cluster.runFor(BURST);
    events.grant();
    cluster.runFor(draws.seconds(1, 60));
    move();
    cluster.runFor(draws.seconds(1, 20));
    events.inject(
        pick(
            List.of(
                new Event(Event.Type.MAINTENANCE, ""),
                new Event(Event.Type.REVOKE, ""),
                new Event(Event.Type.ATTRIBUTE, ""),
                new Event(Event.Type.BREAK, anyPrimitive()))));
    cluster.runFor(draws.seconds(40, 200));
    events.mend();
    cluster.runFor(draws.seconds(1, 20));
  }

  private void strike(ScheduledFault fault) {
    String node = "n" + (1 + fault.victim() % layout.nodes().size());
    switch (fault.kind()) {
      case CONFIGURATION_CHANGE -> edit();
      case RESOURCE_FAILURE -> {
        String resource = anyPrimitive();
        faults += cluster.run().cluster().world().isRunning(resource) ? 1 : 0;
        events.inject(new Event(Event.Type.BREAK, resource));
      }
      case DAEMON_KILL -> kill(node, List.of(pick(Role.SUPERVISED)));
      case CORE_KILL ->
          kill(node, Role.SUPERVISED.stream().filter(role -> role != Role.EXECUTOR).toList());
      default -> {
        recorder.note(
            "FAULT "
                + fault.kind()
                + " of "
                + node
                + layout.remoteNode().map(" or "::concat).orElse(""));
        if (!CLEAN.contains(fault.kind())) {
          recorder.happened(
              Kind.TURMOIL, "", new Span(recorder.now(), recorder.now() + TURMOIL.toMillis()));
        }
        cluster
            .run()
            .chaos()
            .begin(
                List.of(
                    new ScheduledFault(++strikes, Duration.ZERO, fault.kind(), fault.victim())));
      }
    }
  }

  private void kill(String node, List<Role> roles) {
    if (cluster.machine(node).isUp()) {
      faults++;
      recorder.note("FAULT kills " + roles + " of " + node);
      roles.forEach(role -> events.kill(node, role));
    }
  }

  private void edit() {
    if (draws.chance(400)) {
      move();
    } else {
      events.inject(
          new Event(
              pick(List.of(Event.Type.RELOAD, Event.Type.PARAMETER, Event.Type.REFRESH)),
              anyPrimitive()));
    }
  }

  private void move() {
    Service service = draws.chance(600) ? layout.lead() : layout.services().getLast();
    events.move(
        service,
        pick(List.of("eq", "ne")),
        draws.chance(250) ? layout.source() : pick(layout.nodes()));
  }

  private String anyPrimitive() {
    return pick(layout.services().stream().filter(one -> !one.is(Service.Trait.CONTAINER)).toList())
        .id();
  }

  private <T> T pick(List<T> choices) {
    return choices.get(draws.below(choices.size()));
  }
}
