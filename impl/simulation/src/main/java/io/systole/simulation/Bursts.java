package io.systole.simulation;

import com.google.common.collect.ImmutableList;
import io.systole.simulation.calls.Incident.Kind;
import io.systole.simulation.calls.Service;
import io.systole.simulation.calls.Span;
import java.time.Duration;
import java.util.List;

/** Bursts of drawn faults and edits in a recorded cluster. */
final class Bursts {

  static final Duration LENGTH = Duration.ofSeconds(60);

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

  private final RecordedCluster cluster;
  private final EventInjector events;
  private final Draws draws;
  private final Layout layout;
  private final Recorder recorder;
  private final FaultOptions options;
  private int strikes;
  private int faults;

  Bursts(long seed, RecordedCluster cluster, EventInjector events) {
    this.cluster = cluster;
    this.events = events;
    this.draws = new Draws(seed).fork(-3);
    this.layout = cluster.layout();
    this.recorder = cluster.recorder();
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
  }

  int faults() {
    return faults + cluster.run().chaos().faults();
  }

  /** Runs one burst, and then brings all machines back. */
  void run() {
    move();
    for (ScheduledFault fault : ScheduledFault.drawn(draws, options, LENGTH)) {
      cluster.run().time().after(fault.at(), () -> strike(fault));
    }
    cluster.runFor(LENGTH.plusSeconds(1));
    events.mend();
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
      case DAEMON_KILL -> kill(node, List.of(draws.pick(Role.SUPERVISED)));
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
              draws.pick(List.of(Event.Type.RELOAD, Event.Type.PARAMETER, Event.Type.REFRESH)),
              anyPrimitive()));
    }
  }

  void move() {
    Service service = draws.chance(600) ? layout.lead() : layout.services().getLast();
    events.move(
        service,
        draws.pick(List.of("eq", "ne")),
        draws.chance(250) ? layout.source() : draws.pick(layout.nodes()));
  }

  String anyPrimitive() {
    return draws
        .pick(layout.services().stream().filter(one -> !one.is(Service.Trait.CONTAINER)).toList())
        .id();
  }
}
