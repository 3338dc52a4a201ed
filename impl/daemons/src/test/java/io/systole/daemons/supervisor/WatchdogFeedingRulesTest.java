package io.systole.daemons.supervisor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import io.systole.daemons.supervisor.WatchdogFeedingFacts.Lease;
import io.systole.kernel.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each row is a story of a supervisor whose roles run, and what it does to the device. The timeout
 * is 10 s, so answers and leases count for 5 s. A number is a tick after so many milliseconds.
 */
class WatchdogFeedingRulesTest {

  private static final ImmutableList<String> ROLES =
      ImmutableList.of("messaging", "executor", "controller");

  private final SupervisorMachine machine = new SupervisorMachine();
  private final List<String> done = new ArrayList<>();
  private final List<SupervisorEffect.Report> reports = new ArrayList<>();
  private SupervisorState state = initial(10_000);
  private long now = 1;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1000                                            | -
          idle 1000 idle 1000                             | open feed feed
          busy quorate lease 5000                         | open feed
          busy quorate 0                                  | open NO_SIGN_OF_LIFE
          busy lease 0                                    | open NO_QUORUM
          busy quorate lease inquorate 0 quorate 0        | open NO_QUORUM feed
          busy quorate lease 5000 pongs busy 1            | open feed NO_SIGN_OF_LIFE
          busy quorate lease 6000 pongs busy lease 0      | open NO_SIGN_OF_LIFE feed
          busy quorate lease late-lease 5000              | open feed
          busy quorate late-lease 0                       | open NO_SIGN_OF_LIFE
          busy quorate lease 5000 lease 1                 | open feed SILENT_ROLE
          busy quorate 5001 lease busy executor controller 0 | open NO_SIGN_OF_LIFE SILENT_ROLE
          idle quorate 0 lease 0                          | open NO_SIGN_OF_LIFE feed
          idle quorate 6000 idle lease 0                  | open NO_SIGN_OF_LIFE feed
          idle 5000 1 idle 0                              | open feed NO_QUORUM feed
          idle 5000 pongs 1                               | open feed NO_QUORUM
          late-idle 0                                     | open NO_QUORUM
          busy quorate lease revoke 0 lease 0             | open FENCED FENCED
          idle revoke 0                                   | open FENCED
          revoke 0 revoke 0                               | open FENCED FENCED
          idle quorate crash-controller 0                 | open feed
          idle quorate crash-messaging lease 0            | open feed
          idle quorate crash-executor 0                   | open NO_SIGN_OF_LIFE
          idle quorate lease crash-executor 5000 lease 1  | open feed SILENT_ROLE
          idle crash-executor 6000                        | open feed
          inherited 0                                     | NO_QUORUM
          inherited busy quorate 0                        | NO_SIGN_OF_LIFE
          inherited busy quorate lease 0 0                | open feed feed
          inherited idle 0                                | open feed
          inherited idle revoke 0                         | FENCED
          busy quorate lease stop 0                       | open feed
          busy stop left busy 6000                        | open feed
          idle force 5000 1                               | open feed NO_QUORUM
          idle force end-controller closed-idle 6000      | open close feed
          idle force end-controller 0 6000 0              | open close feed close NO_QUORUM NO_QUORUM
          idle wrong-executor 0                           | open NO_QUORUM
          stop idle 0                                     | -
          idle fails 0                                    | open -
          """)
  void feeding(String story, String expected) {
    play(story);
    assertEquals(expected, String.join(" ", done));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          force exits                                     | STOP
          busy stop left exits                            | open disarm STOP
          busy quorate stop left busy exits               | open disarm STOP
          idle force exits                                | open close STOP
          idle force end-controller closed-idle exits     | open close disarm STOP
          idle force end-controller closed-busy exits     | open close STOP
          idle force end-controller idle exits            | open close close STOP
          idle force end-controller 6000 idle exits       | open close NO_QUORUM STOP
          idle wrong-controller closed-idle exits         | open close disarm MISCONFIGURED
          idle wrong-controller closed-busy exits         | open close MISCONFIGURED
          idle wrong-executor exits                       | open MISCONFIGURED
          idle fenced end-controller closed-idle exits    | open close disarm FENCED
          busy fenced exits                               | open FENCED
          idle force busy exits                           | open STOP
          busy force exits                                | open STOP
          idle revoke stop left exits                     | open STOP
          inherited force exits                           | STOP
          inherited idle force end-controller closed-idle exits | close open disarm STOP
          idle fails exits                                | open MISCONFIGURED
          idle force fails exits                          | open STOP
          idle stop fails exits                           | open MISCONFIGURED
          idle crash-controller crash-messaging exits     | open close GIVE_UP
          idle crash-controller crash-messaging end-controller closed-idle exits | open close disarm GIVE_UP
          idle update end-controller closed-idle exits    | open close disarm NEW_BUILD
          idle update end-controller closed-busy exits    | open close NEW_BUILD
          busy update left exits                          | open leave disarm NEW_BUILD
          inherited update left exits                     | leave open disarm NEW_BUILD
          """)
  void ending(String story, String expected) {
    play(story);
    assertEquals(expected, String.join(" ", done));
  }

  @Test
  void aNodeWithoutAWatchdogOpensNone() {
    state = initial(0);
    play("busy quorate 1000 force exits");
    assertEquals(List.of("-", "STOP"), done);
  }

  @Test
  void eachChangeOfTheFeedingIsReportedOnce() {
    play("busy 0 0 quorate 0 lease 0 0 revoke force exits");
    assertEquals(
        List.of(
            "false the watchdog resets this node when it is not fed for 10000 ms",
            "true the watchdog is not fed: the node may run resources and has no quorum",
            "true the watchdog is not fed: the engine has not returned a message of this node in"
                + " time",
            "false the watchdog is fed again",
            "true resources may still run here, so the watchdog is left to reset this node"),
        aboutTheWatchdog());
  }

  @Test
  void anIdleNodeThatIsFencedReportsWhyItEndsArmed() {
    play("idle revoke force exits");
    assertEquals(
        "true the cluster fences this node, so the watchdog is left to reset this node",
        aboutTheWatchdog().getLast());
  }

  private List<String> aboutTheWatchdog() {
    return reports.stream()
        .filter(report -> report.text().contains("watchdog"))
        .map(report -> report.alarming() + " " + report.text())
        .toList();
  }

  private static SupervisorState initial(long timeout) {
    return SupervisorState.initial(
        new SupervisorLimits(1_000, 30_000, 60_000, 10_000, 300_000, 1, timeout, 0), "b1", ROLES);
  }

  private void play(String story) {
    step(new SupervisorEvent.Began(now));
    for (String role : ROLES) {
      step(new SupervisorEvent.Found(role, pid(role), now));
      act(role);
    }
    Splitter.on(' ').split(story).forEach(this::act);
  }

  private void act(String word) {
    switch (word) {
      case "idle", "busy" -> step(new SupervisorEvent.HoldingTold(word.equals("busy"), now, now));
      case "late-idle" -> step(new SupervisorEvent.HoldingTold(false, now - 5_001, now));
      case "quorate" -> step(new SupervisorEvent.QuorumTold(true, now));
      case "inquorate" -> step(new SupervisorEvent.QuorumTold(false, now));
      case "lease" -> step(new SupervisorEvent.LeaseTold(new Lease(now + 5_000, false), now));
      case "late-lease" -> step(new SupervisorEvent.LeaseTold(new Lease(now - 1, false), now));
      case "revoke" -> step(new SupervisorEvent.LeaseTold(new Lease(now, true), now));
      case "inherited" -> step(new SupervisorEvent.WatchdogInherited(now));
      case "fails" -> step(new SupervisorEvent.WatchdogFailed("it is busy", now));
      case "stop", "force" -> step(new SupervisorEvent.StopAsked(word.equals("stop"), now));
      case "left" -> step(new SupervisorEvent.LeaveEnded(true, "", now));
      case "pongs" -> ROLES.forEach(this::act);
      case "messaging", "executor", "controller" ->
          step(new SupervisorEvent.Ponged(word, pid(word), "b1", now));
      case "crash-messaging", "crash-executor", "crash-controller" -> exit(word.substring(6), "b1");
      case "end-controller" -> exit("controller", state.installed());
      case "wrong-controller", "wrong-executor" -> misconfigured(word.substring(6));
      case "fenced" -> step(new SupervisorEvent.FencedAlive(false, "it was fenced", now));
      case "closed-idle", "closed-busy" ->
          step(new SupervisorEvent.ExecutorClosed(word.equals("closed-busy"), now));
      case "update" -> exit("messaging", "b2");
      case "exits" -> ROLES.reverse().forEach(role -> exit(role, state.installed()));
      default -> tick(Long.parseLong(word));
    }
  }

  private void exit(String role, String installed) {
    SupervisedRole watched = state.role(role).orElseThrow();
    if (watched.phase() == RolePhase.SOUGHT) {
      step(new SupervisorEvent.Missed(role, now));
    } else if (watched.phase().hasProcess()) {
      step(
          new SupervisorEvent.Exited(
              role, pid(role), installed, RoleProcessExit.of("it ended"), now));
    }
  }

  private void misconfigured(String role) {
    step(
        new SupervisorEvent.Exited(
            role, pid(role), "b1", new RoleProcessExit("it ended", true), now));
  }

  private void tick(long millis) {
    now += millis;
    int before = done.size();
    // The roles are not killed for their silence: that would be another story.
    state = state.withTime(now, state.awake());
    step(new SupervisorEvent.Ticked(now));
    if (done.size() == before) {
      done.add(state.watchdog().starved().map(UnfedWatchdogReason::name).orElse("-"));
    }
  }

  private void step(SupervisorEvent event) {
    Step<SupervisorState, SupervisorEffect> step = machine.step(state, event);
    assertEquals(Optional.empty(), step.refusal(), event::toString);
    assertEquals(ImmutableList.of(), SupervisorInvariants.ALL.broken(step.state()));
    state = step.state();
    for (SupervisorEffect effect : step.effects()) {
      switch (effect) {
        case SupervisorEffect.ArmWatchdog _ -> done.add("open");
        case SupervisorEffect.FeedWatchdog _ -> done.add("feed");
        case SupervisorEffect.CloseExecutor _ -> done.add("close");
        case SupervisorEffect.DisarmWatchdog _ -> done.add("disarm");
        case SupervisorEffect.AskLeave _ when NodeLifecycle.isRenewing(state) -> done.add("leave");
        case SupervisorEffect.End(NodeStopReason why) -> done.add(why.name());
        case SupervisorEffect.Report report -> reports.add(report);
        default -> {}
      }
    }
  }

  private static long pid(String role) {
    return 10L + ROLES.indexOf(role);
  }
}
