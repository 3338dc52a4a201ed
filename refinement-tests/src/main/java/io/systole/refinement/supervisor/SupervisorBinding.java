package io.systole.refinement.supervisor;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Lists;
import io.systole.conformance.tla.Tla;
import io.systole.daemons.supervisor.NodePhase;
import io.systole.daemons.supervisor.RolePhase;
import io.systole.daemons.supervisor.SupervisedRole;
import io.systole.daemons.supervisor.SupervisorEffect;
import io.systole.daemons.supervisor.SupervisorMachine;
import io.systole.daemons.supervisor.SupervisorState;
import io.systole.daemons.supervisor.WatchdogFeedingFacts;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The states and effects of a supervisor as values of {@code SupervisorNode.tla}. All events happen
 * at {@link #NOW}, and time passes by moving the times in the state back. States that differ only
 * in times or texts that decide nothing have one {@link #canonical} form.
 */
final class SupervisorBinding {

  static final long MINUTE = 60_000;
  static final long NOW = 100 * MINUTE;
  static final String BUILD = "own";
  static final String OTHER_BUILD = "other";

  private SupervisorBinding() {}

  /** An effect, or a request of the shell. The subject is a role, an ending, or empty. */
  record Deed(String type, String subject) {

    Tla value() {
      return Tla.tuple(Tla.of(type), Tla.of(subject));
    }
  }

  /** Returns nothing for the log and for feeding, which are not in this specification. */
  static Optional<Deed> deed(SupervisorEffect effect) {
    Optional<String> subject =
        switch (effect) {
          case SupervisorEffect.Find(String role) -> Optional.of(role);
          case SupervisorEffect.Launch(String role) -> Optional.of(role);
          case SupervisorEffect.Ping(String role) -> Optional.of(role);
          case SupervisorEffect.DumpStacks(String role, long pid) -> receiver(role, pid);
          case SupervisorEffect.Finish(String role, long pid) -> receiver(role, pid);
          case SupervisorEffect.Terminate(String role, long pid) -> receiver(role, pid);
          case SupervisorEffect.Kill(String role, long pid) -> receiver(role, pid);
          case SupervisorEffect.AskLeave _ -> Optional.of(SupervisorMachine.CONTROLLER);
          case SupervisorEffect.CloseExecutor _ -> Optional.of("executor");
          case SupervisorEffect.End end -> Optional.of(end.ending().name());
          case SupervisorEffect.RememberGivingUp _,
              SupervisorEffect.RestartMachine _,
              SupervisorEffect.ArmWatchdog _,
              SupervisorEffect.DisarmWatchdog _ ->
              Optional.of("");
          case SupervisorEffect.FeedWatchdog _, SupervisorEffect.Report _ -> Optional.empty();
        };
    return subject.map(one -> new Deed(effect.getClass().getSimpleName(), one));
  }

  private static Optional<String> receiver(String role, long pid) {
    return Optional.of(role).filter(_ -> pid == pid(role));
  }

  /** The id of a role's present process. */
  static long pid(String role) {
    return 10L + SupervisorComposition.ORDER.indexOf(role);
  }

  /**
   * Returns the state as it is some minutes later. It always has one restart of a minute ago, which
   * must not count.
   */
  static SupervisorState canonical(SupervisorState state, int minutes) {
    long now = state.awake() + minutes * MINUTE;
    ImmutableList.Builder<Long> restarts = ImmutableList.<Long>builder().add(NOW - MINUTE);
    state.restarts().stream().filter(at -> now - at < MINUTE).forEach(_ -> restarts.add(NOW));
    boolean waits = state.phase() == NodePhase.LEAVING || state.phase() == NodePhase.ABANDONED;
    WatchdogFeedingFacts watchdog = state.watchdog();
    return new SupervisorState(
        state.limits(),
        state.build(),
        state.installed(),
        state.phase(),
        ImmutableList.copyOf(Lists.transform(state.roles(), role -> canonical(role, now))),
        restarts.build(),
        NOW,
        NOW,
        state.ending(),
        waits ? NOW + Math.max(0, state.stopAt() - now) : NOW,
        state.leaveAsked(),
        new WatchdogFeedingFacts(
            watchdog.timeout(),
            watchdog.device(),
            watchdog.quorate(),
            new WatchdogFeedingFacts.Load(watchdog.holding(), NOW, watchdog.load().settled()),
            watchdog.lease(),
            Optional.empty(),
            ImmutableSortedMap.of()));
  }

  private static SupervisedRole canonical(SupervisedRole role, long now) {
    long since = NOW;
    long heard = NOW;
    if (role.phase() == RolePhase.RUNNING) {
      heard = NOW - (now - role.heard());
      since = heard - Math.min(MINUTE, role.heard() - role.since());
    } else if (role.phase().hasProcess()) {
      since = NOW - (now - role.since());
      heard = since;
    } else if (role.phase() == RolePhase.RESTING) {
      since = NOW + Math.ceilDiv(role.since() - now, MINUTE) * MINUTE;
    }
    long hung = Math.min(MINUTE, role.hung());
    return new SupervisedRole(
        role.name(), role.phase(), role.pid(), "", since, heard, role.failures(), hung, 0);
  }

  /** The value of a canonical state. */
  static Tla value(SupervisorState state) {
    Map<Tla, Tla> roles = new TreeMap<>();
    state.roles().forEach(role -> roles.put(Tla.of(role.name()), value(role)));
    WatchdogFeedingFacts watchdog = state.watchdog();
    return Tla.record(
        "phase", Tla.of(state.phase().name()),
        "roles", Tla.function(roles),
        "restarts", Tla.of(state.restarts().size() - 1),
        "ending", Tla.of(state.ending().map(Enum::name).orElse("NONE")),
        "stopIn", Tla.of((state.stopAt() - NOW) / MINUTE),
        "leaveAsked", Tla.of(state.leaveAsked()),
        "updated", Tla.of(!state.installed().equals(state.build())),
        "armed", Tla.of(watchdog.armed()),
        "quorate", Tla.of(watchdog.quorate()),
        "holding", Tla.of(watchdog.holding()),
        "settled", Tla.of(watchdog.load().settled()));
  }

  private static Tla value(SupervisedRole role) {
    return Tla.record(
        "phase", Tla.of(role.phase().name()),
        "proven", Tla.of(role.heard() - role.since() >= MINUTE),
        "silent", Tla.of(role.heard() < NOW),
        "rest", Tla.of(Math.max(0, role.since() - NOW) / MINUTE),
        "failures", Tla.of(role.failures()),
        "hung", Tla.of(role.hung() >= MINUTE));
  }
}
