package io.systole.simulation;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMultiset;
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

  private static final ImmutableList<Event.Type> LOSSES =
      ImmutableList.of(
          Event.Type.LOSE_HOST,
          Event.Type.LOSE_HOST,
          Event.Type.STRAND,
          Event.Type.STRAND,
          Event.Type.POWER_CUT);

  /** A deletion is left to the plays, since it would end the work of a storm. */
  private static final ImmutableList<Event.Type> EDITS =
      ImmutableList.of(
          Event.Type.LEAVE,
          Event.Type.RESTART_ALL,
          Event.Type.REFRESH,
          Event.Type.CLEANUP,
          Event.Type.ATTRIBUTE,
          Event.Type.PARAMETER,
          Event.Type.RELOAD,
          Event.Type.MOVE_MACHINE,
          Event.Type.MAINTENANCE,
          Event.Type.NODE_MAINTENANCE,
          Event.Type.STANDBY,
          Event.Type.DISABLE,
          Event.Type.UNMANAGE,
          Event.Type.REVOKE);

  private final RecordedCluster cluster;
  private final EventInjector events;
  private final Draws draws;
  private final Layout layout;
  private final Recorder recorder;
  private final FaultOptions options;

  /** Each storm has only some of the edits, so that those meet each other more often. */
  private final List<Event.Type> edits;

  private int strikes;
  private int faults;

  Bursts(long seed, RecordedCluster cluster, EventInjector events) {
    this.cluster = cluster;
    this.events = events;
    this.draws = new Draws(seed).fork(-3);
    this.layout = cluster.layout();
    this.recorder = cluster.recorder();
    this.edits = draws.shuffled(EDITS).subList(0, 2 + draws.below(6));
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

  Verdict.Extent extent(ImmutableMultiset<String> counts) {
    return new Verdict.Extent(
        faults + cluster.run().chaos().faults(),
        Pairs.of(layout.features(), events.takeHappened()),
        counts);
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

  /** An administrator does something. Moves are frequent, since they cause operations. */
  void edit() {
    if (draws.chance(300)) {
      move();
    } else {
      var _ = injectAny(draws.chance(200) ? List.of(Event.Type.MEND) : edits);
    }
  }

  void move() {
    Service service = draws.chance(700) ? layout.lead() : draws.pick(layout.services());
    events.move(service, draws.pick(List.of("eq", "eq", "ne")), draws.pick(layout.places(service)));
  }

  private void strike(ScheduledFault fault) {
    String node = "n" + (1 + fault.victim() % layout.nodes().size());
    switch (fault.kind()) {
      case CONFIGURATION_CHANGE -> edit();
      case RESOURCE_FAILURE -> faults += injectAny(List.of(Event.Type.BREAK)) ? 1 : 0;
      case DAEMON_KILL -> kill(node, List.of(draws.pick(Role.SUPERVISED)));
      case CORE_KILL ->
          kill(node, Role.SUPERVISED.stream().filter(role -> role != Role.EXECUTOR).toList());
      case NODE_CRASH -> {
        if (draws.chance(400) && injectAny(LOSSES)) {
          faults++;
        } else {
          strikeByChaos(fault, node);
        }
      }
      default -> strikeByChaos(fault, node);
    }
  }

  private void strikeByChaos(ScheduledFault fault, String node) {
    recorder.note("FAULT " + fault.kind() + " of " + node + " or of " + layout.remoteNodes());
    Span effect = new Span(recorder.now(), recorder.now() + TURMOIL.toMillis());
    if (!CLEAN.contains(fault.kind())) {
      recorder.happened(Kind.TURMOIL, "", effect);
    }
    if (fault.kind() == FaultKind.DISK_FULL) {
      recorder.happened(Kind.DISK_FULL, "", effect);
    }
    cluster
        .run()
        .chaos()
        .begin(List.of(new ScheduledFault(++strikes, Duration.ZERO, fault.kind(), fault.victim())));
  }

  private void kill(String node, List<Role> roles) {
    if (draws.chance(400) && injectAny(List.of(Event.Type.KILL_REMOTE, Event.Type.END_REMOTE))) {
      faults++;
      return;
    }
    recorder.note("FAULT kills " + roles + " of " + node);
    boolean any = false;
    for (Role role : roles) {
      any |= events.kill(node, role);
    }
    faults += any ? 1 : 0;
  }

  /** Returns whether an event of a drawn type has acted. */
  private boolean injectAny(List<Event.Type> types) {
    List<Event> possible = draws.pick(types).in(layout);
    return !possible.isEmpty() && events.inject(draws.pick(possible));
  }
}
