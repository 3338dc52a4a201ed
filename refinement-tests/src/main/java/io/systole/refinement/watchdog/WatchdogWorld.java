package io.systole.refinement.watchdog;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableMap;
import io.systole.conformance.tla.Tla;
import io.systole.daemons.supervisor.SupervisorState;
import io.systole.daemons.supervisor.WatchdogFeedingFacts;
import io.systole.kernel.NodeName;
import io.systole.protocol.watchdog.WatchdogState;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The variables of {@code spec/watchdog/Watchdog.tla}. A world is changed only while {@link
 * #changed} makes it. Two worlds are equal if they differ only in the time of day and in numbers of
 * messages.
 */
public final class WatchdogWorld {

  /** The milliseconds of a tick. They hide the feed's delay, which the specification leaves out. */
  static final long TICK = 10_000;

  static final NodeName TARGET = new NodeName("target");
  static final NodeName PEER = new NodeName("peer");
  static final String QUORATE = "quorate";
  static final String INQUORATE = "inquorate";
  static final String HUNG = "hung";

  long now = 100 * TICK;
  boolean installed;
  long left;
  boolean power = true;
  boolean runs;
  Optional<SupervisorState> supervisor = Optional.empty();
  boolean marked;
  boolean admitted = true;
  String engine = QUORATE;
  long lag;
  WatchdogState fencer = WatchdogState.initial(TARGET, "first boot", false);
  WatchdogState peer = WatchdogState.initial(PEER, "boot of the peer", false);
  long timer;
  boolean succeeded;
  boolean stored;

  private final Supplier<ImmutableMap<String, Tla>> variables = Suppliers.memoize(this::project);

  WatchdogWorld changed(Consumer<WatchdogWorld> change) {
    WatchdogWorld next = new WatchdogWorld();
    next.now = now;
    next.installed = installed;
    next.left = left;
    next.power = power;
    next.runs = runs;
    next.supervisor = supervisor;
    next.marked = marked;
    next.admitted = admitted;
    next.engine = engine;
    next.lag = lag;
    next.fencer = fencer;
    next.peer = peer;
    next.timer = timer;
    next.succeeded = succeeded;
    next.stored = stored;
    change.accept(next);
    return next;
  }

  boolean isMember() {
    return peer.isMember(TARGET);
  }

  String phase() {
    return peer.waits().values().stream()
        .map(wait -> wait.passed() ? "passed" : "waiting")
        .findFirst()
        .orElse(succeeded ? "succeeded" : "idle");
  }

  /** For how many more ticks the roles' answers count, the present one included. */
  long heard(WatchdogFeedingFacts watchdog) {
    return ticksUntil(watchdog.load().asked() + watchdog.timeout() / 2);
  }

  ImmutableMap<String, Tla> variables() {
    return variables.get();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof WatchdogWorld world && variables().equals(world.variables());
  }

  @Override
  public int hashCode() {
    return variables().values().asList().hashCode();
  }

  private long ticksUntil(long last) {
    return last < now ? 0 : (last - now) / TICK + 1;
  }

  private ImmutableMap<String, Tla> project() {
    Tla setup = Tla.record("magicClose", Tla.of(true), "twoNode", Tla.of(false));
    return ImmutableMap.<String, Tla>builder()
        .put("setup", installed ? Tla.tuple(setup) : Tla.tuple())
        .put("left", Tla.of(left))
        .put("power", Tla.of(power))
        .put("runs", Tla.of(runs))
        .put("supervisor", Tla.tuple(supervisor.stream().map(s -> of(s.watchdog())).toList()))
        .put("marked", Tla.of(marked))
        .put("admitted", Tla.of(admitted))
        .put("engine", Tla.of(engine))
        .put("lag", Tla.of(lag))
        .put("revoked", Tla.of(fencer.revoked()))
        .put(
            "peer",
            Tla.record(
                "phase",
                Tla.of(phase()),
                "timer",
                Tla.of(timer),
                "member",
                Tla.of(isMember()),
                "known",
                Tla.of(peer.boots().containsKey(TARGET)),
                "acknowledged",
                Tla.of(peer.waits().values().stream().anyMatch(WatchdogState.Wait::acknowledged))))
        .buildOrThrow();
  }

  private Tla of(WatchdogFeedingFacts watchdog) {
    return Tla.record(
        "device", Tla.of(watchdog.device().name()),
        "holding", Tla.of(watchdog.holding()),
        "quorate", Tla.of(watchdog.quorate()),
        "heard", Tla.of(heard(watchdog)),
        "lease", Tla.of(ticksUntil(watchdog.lease().until())),
        "revoked", Tla.of(watchdog.lease().revoked()));
  }
}
