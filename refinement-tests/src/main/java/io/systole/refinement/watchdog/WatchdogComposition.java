package io.systole.refinement.watchdog;

import static io.systole.refinement.graph.Composition.arguments;
import static io.systole.refinement.watchdog.WatchdogWorld.HUNG;
import static io.systole.refinement.watchdog.WatchdogWorld.INQUORATE;
import static io.systole.refinement.watchdog.WatchdogWorld.PEER;
import static io.systole.refinement.watchdog.WatchdogWorld.QUORATE;
import static io.systole.refinement.watchdog.WatchdogWorld.TARGET;
import static io.systole.refinement.watchdog.WatchdogWorld.TICK;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.conformance.tla.Tla;
import io.systole.daemons.supervisor.SupervisorEvent;
import io.systole.daemons.supervisor.WatchdogFeedingFacts;
import io.systole.posix.WatchdogDriver;
import io.systole.protocol.watchdog.NodeLossDelays;
import io.systole.protocol.watchdog.QuorumConfiguration;
import io.systole.protocol.watchdog.WatchdogEffect;
import io.systole.protocol.watchdog.WatchdogEvent;
import io.systole.protocol.watchdog.WatchdogMessage;
import io.systole.refinement.graph.Bounds;
import io.systole.refinement.graph.Composition;
import io.systole.refinement.graph.Composition.Moves;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** {@code spec/watchdog/Watchdog.tla}, made of the machines of a supervisor and of two fencers. */
public final class WatchdogComposition implements Composition<WatchdogWorld> {

  private static final ImmutableList<Boolean> BOTH = ImmutableList.of(false, true);
  private static final String TAKEN = "Taken";

  private final Supervisors supervisors;
  private final Duration timeout;
  private final NodeLossDelays times;

  public WatchdogComposition(Bounds bounds) {
    supervisors = new Supervisors(bounds.number("Timeout"));
    timeout = Duration.ofMillis(bounds.number("Timeout") * TICK);
    times = new NodeLossDelays(Duration.ZERO, Duration.ofMillis(bounds.number("Lag") * TICK));
  }

  @Override
  public WatchdogWorld initial() {
    return new WatchdogWorld().changed(WatchdogComposition::join);
  }

  @Override
  public Map<String, Tla> variables(WatchdogWorld world) {
    return world.variables();
  }

  @Override
  public void moves(WatchdogWorld world, Moves<WatchdogWorld> moves) {
    if (!world.installed) {
      BOTH.forEach(magic -> BOTH.forEach(twoNode -> install(world, magic, twoNode, moves)));
    } else if (!world.succeeded) {
      if (!(world.power && !world.isMember() && world.engine.equals(QUORATE) && world.lag == 0)) {
        moves.may("Tick", arguments(), world.changed(WatchdogComposition::tick));
      }
      ofPeer(world, moves);
      if (world.power) {
        ofTarget(world, moves);
        world.supervisor.ifPresent(state -> ofSupervisor(world, state.watchdog(), moves));
      }
    }
  }

  private void install(
      WatchdogWorld world, boolean magicClose, boolean twoNode, Moves<WatchdogWorld> moves) {
    QuorumConfiguration voting =
        new QuorumConfiguration(
            twoNode ? ImmutableList.of(1, 1) : ImmutableList.of(1, 1, 1),
            Optional.empty(),
            twoNode ? ImmutableSet.of(QuorumConfiguration.Option.TWO_NODE) : ImmutableSet.of(),
            Optional.empty());
    String outcome =
        WatchdogDriver.outlivesItsOwner(magicClose ? WatchdogDriver.WDIOF_MAGICCLOSE : 0, false)
            ? voting.refusal(timeout).map(Enum::name).orElse(TAKEN)
            : "NO_MAGIC_CLOSE";
    moves.may(
        "Installed",
        arguments(
            "magicClose", Tla.of(magicClose), "twoNode", Tla.of(twoNode), "o", Tla.of(outcome)),
        world.changed(w -> w.installed = outcome.equals(TAKEN)));
  }

  private void ofSupervisor(
      WatchdogWorld world, WatchdogFeedingFacts dog, Moves<WatchdogWorld> moves) {
    moves.may("Answered", arguments(), world.changed(supervisors::answer));
    moves.may("Crash", arguments(), world.changed(supervisors::exit));
    var _ =
        world.changed(w -> askForLease(w).ifPresent(action -> moves.may(action, arguments(), w)));
    if (dog.device() != WatchdogFeedingFacts.Device.STOPPED) {
      WatchdogWorld next =
          world.changed(w -> supervisors.step(w, new SupervisorEvent.Ticked(w.now)));
      String outcome =
          next.supervisor.orElseThrow().watchdog().starved().map(Enum::name).orElse(TAKEN);
      moves.may("Looked", arguments("o", Tla.of(outcome)), next);
    }
    if (!world.runs && world.heard(dog) > 0) {
      for (boolean nowayout : BOTH) {
        WatchdogWorld next =
            world.changed(w -> {
              supervisors.stop(w, nowayout);
              w.admitted = w.phase().equals("idle");
            });
        moves.may("Stopped", arguments("nowayout", Tla.of(nowayout)), next);
      }
    }
  }

  /** Returns the action, unless the fencer gives no lease. A hanging engine returns no message. */
  private Optional<String> askForLease(WatchdogWorld world) {
    if (world.engine.equals(HUNG) && !world.fencer.revoked()) {
      return Optional.empty();
    }
    WatchdogEffect.Lease answer =
        Fencers.atTarget(world, new WatchdogEvent.LeaseAsked(1)).orElseThrow();
    if (answer == WatchdogEffect.Lease.WITHHELD) {
      return Optional.empty();
    }
    boolean revoked = answer == WatchdogEffect.Lease.REVOKED;
    long until = revoked ? -1 : world.now + times.lease(timeout).toMillis();
    supervisors.step(
        world,
        new SupervisorEvent.LeaseTold(new WatchdogFeedingFacts.Lease(until, revoked), world.now));
    return Optional.of(revoked ? "Revoked" : "Granted");
  }

  private void ofTarget(WatchdogWorld world, Moves<WatchdogWorld> moves) {
    if (world.supervisor.isEmpty()) {
      moves.may("Started", arguments(), world.changed(supervisors::start));
    }
    if (world.runs) {
      moves.may("ResourceStops", arguments(), world.changed(w -> w.runs = false));
    } else if (world.marked && world.admitted && world.isMember()) {
      moves.may("ResourceStarts", arguments(), world.changed(w -> w.runs = true));
    }
    if (world.isMember()) {
      return;
    }
    moves.may("TargetJoined", arguments(), world.changed(WatchdogComposition::join));
    if (world.fencer.revoked()) {
      moves.may("FencerRestarts", arguments(), world.changed(Fencers::restartTarget));
    }
    for (String next : ImmutableList.of(INQUORATE, HUNG)) {
      if (!world.engine.equals(INQUORATE) && !world.engine.equals(next)) {
        moves.may(
            "EngineBecomes", arguments("next", Tla.of(next)), world.changed(w -> become(w, next)));
      }
    }
  }

  private void ofPeer(WatchdogWorld world, Moves<WatchdogWorld> moves) {
    for (boolean hangs : BOTH) {
      if (world.isMember() && (world.power || !hangs)) {
        moves.may(
            "TargetLeft", arguments("hangs", Tla.of(hangs)), world.changed(w -> leave(w, hangs)));
      }
    }
    if (world.phase().equals("idle")) {
      var order = new WatchdogEvent.WaitOrdered(1, TARGET, times.resetTime(timeout));
      WatchdogWorld next =
          world.changed(w -> {
            Fencers.atPeer(w, order);
            w.admitted = w.marked;
          });
      moves.may("WaitOrdered", arguments(), next);
    } else if (!world.power && !world.isMember() && world.peer.boots().containsKey(TARGET)) {
      moves.may("Rebooted", arguments(), world.changed(WatchdogComposition::reboot));
    }
    if (world.phase().equals("waiting") && world.timer == 0) {
      var fired = new WatchdogEvent.TimerFired(1);
      moves.may("TimerFired", arguments(), world.changed(w -> Fencers.atPeer(w, fired)));
    }
  }

  private static void tick(WatchdogWorld world) {
    world.now += TICK;
    world.timer = Math.max(0, world.timer - 1);
    world.lag = Math.max(0, world.lag - 1);
    if (world.left == 1) {
      world.power = false;
      world.runs = false;
      world.supervisor = Optional.empty();
      world.marked = false;
      world.admitted = false;
      world.stored = false;
      Fencers.restartTarget(world);
      become(world, INQUORATE);
    }
    world.left = Math.max(0, world.left - 1);
  }

  private void leave(WatchdogWorld world, boolean hangs) {
    Fencers.atPeer(world, Fencers.view(true, PEER));
    world.engine = hangs ? HUNG : world.engine;
    world.lag = world.power && !hangs ? times.lag().toMillis() / TICK : 0;
  }

  private static void become(WatchdogWorld world, String engine) {
    world.engine = engine;
    world.lag = 0;
    if (engine.equals(INQUORATE)) {
      var _ = Fencers.atTarget(world, Fencers.view(false, TARGET));
    }
  }

  private static void join(WatchdogWorld world) {
    become(world, QUORATE);
    var _ = Fencers.atTarget(world, Fencers.view(true, PEER, TARGET));
    Fencers.atPeer(world, Fencers.view(true, PEER, TARGET));
  }

  private static void reboot(WatchdogWorld world) {
    Fencers.atPeer(world, Fencers.view(true, PEER, TARGET));
    var alive = new WatchdogMessage.Alive(1, "second boot");
    Fencers.atPeer(world, new WatchdogEvent.MessageDelivered(TARGET, alive));
  }
}
