package io.systole.refinement.supervisor;

import static io.systole.refinement.graph.Composition.arguments;
import static io.systole.refinement.supervisor.SupervisorBinding.NOW;
import static io.systole.refinement.supervisor.SupervisorBinding.pid;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.conformance.tla.Tla;
import io.systole.daemons.supervisor.NodePhase;
import io.systole.daemons.supervisor.RolePhase;
import io.systole.daemons.supervisor.RoleProcessExit;
import io.systole.daemons.supervisor.SupervisorEvent;
import io.systole.daemons.supervisor.SupervisorMachine;
import io.systole.refinement.graph.Composition;
import io.systole.refinement.supervisor.SupervisorBinding.Deed;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The actions of {@code Supervisor.tla} that are possible in one state. */
record SupervisorMoves(
    SupervisorWorld world,
    ImmutableList<String> roles,
    Incidents incidents,
    Composition.Moves<SupervisorWorld> moves) {

  private static final String CONTROLLER = SupervisorMachine.CONTROLLER;
  private static final String EXECUTOR = "executor";
  private static final long EARLIER_PID = 99;

  /** The kinds of incidents in a model, and how many a behaviour may have. */
  record Incidents(ImmutableSortedSet<String> kinds, int most) {}

  void all() {
    if (!world.host().begun()) {
      begin();
    } else if (world.lives()) {
      for (String role : roles) {
        start(role);
        fail(role);
        if (incidents.kinds().contains("stray")) {
          strays(role);
        }
      }
      tick();
      stop();
      resource();
    }
  }

  private void begin() {
    SupervisorWorld begun = world.begun(false);
    moves.may("SupervisorBegan", arguments(), begun.take(new SupervisorEvent.Began(NOW)));
    if (may("mark")) {
      for (int ago : ImmutableList.of(0, 3, 4)) {
        SupervisorEvent event =
            new SupervisorEvent.GaveUpBefore(ago * SupervisorBinding.MINUTE, NOW);
        act("GaveUpBefore", arguments("ago", Tla.of(ago)), begun.spent(), event);
      }
    }
  }

  private void start(String role) {
    Tla r = Tla.of(role);
    if (world.asked("Find", role)) {
      SupervisorWorld answered = world.without("Find", role);
      if (world.has(role, "none")) {
        act("Missed", arguments("r", r), answered, new SupervisorEvent.Missed(role, NOW));
        if (may("adopt")) {
          found(role, answered.spent().withProcess(role, "well", false));
          found(role, answered.spent().withProcess(role, "well", true));
        }
      } else {
        found(role, answered);
      }
    }
    if (world.asked("Launch", role)) {
      SupervisorWorld answered = world.without("Launch", role);
      SupervisorWorld born = answered.withProcess(role, "well", world.host().updated());
      act("Launched", arguments("r", r), born, new SupervisorEvent.Launched(role, pid(role), NOW));
      if (may("launch")) {
        SupervisorEvent event = new SupervisorEvent.LaunchFailed(role, "", NOW);
        act("LaunchFailed", arguments("r", r), answered.spent(), event);
      }
    }
    if (owesItsFirstAnswer(role)) {
      act("Ponged", arguments("r", r), world.without("Ping", role), pong(role, pid(role)));
    }
  }

  private void found(String role, SupervisorWorld next) {
    Tla foreign = Tla.of(next.host().foreign().contains(role));
    SupervisorEvent event = new SupervisorEvent.Found(role, pid(role), NOW);
    act("Found", arguments("r", Tla.of(role), "isForeign", foreign), next, event);
  }

  private void fail(String role) {
    Tla r = Tla.of(role);
    if (obeys(role)) {
      exit(role, "signal", world);
    }
    if (world.has(role, "well") && world.node().phase() != NodePhase.ABANDONED) {
      for (String how : allowed("crash", "misconfiguration")) {
        exit(role, how, world.spent());
      }
      for (String how : allowed("hung", "frozen")) {
        moves.may(
            "Hangs",
            arguments("r", r, "how", Tla.of(how)),
            world.spent().withProcess(role, how, world.host().foreign().contains(role)));
      }
    }
    if (incidents.kinds().contains("standstill") && world.has(role, "hung")) {
      SupervisorEvent event = new SupervisorEvent.StoodStill(role, pid(role), NOW);
      act("StoodStill", arguments("r", r), world, event);
    }
  }

  private void exit(String role, String how, SupervisorWorld next) {
    RoleProcessExit end = new RoleProcessExit(how, how.equals("misconfiguration"));
    boolean unbars = role.equals(EXECUTOR) && next.host().resource().equals("barred");
    act(
        "Exited",
        arguments("r", Tla.of(role), "how", Tla.of(how)),
        (unbars ? next.withResource("none") : next).orphaned(role),
        new SupervisorEvent.Exited(role, pid(role), build(world.host().updated()), end, NOW));
  }

  private void tick() {
    if (may("update") && !world.host().updated()) {
      moves.may("Updated", arguments(), world.spent().begun(true));
    }
    if (world.asked("Broken", "") || roles.stream().anyMatch(this::isBusy)) {
      return;
    }
    SupervisorWorld later = world.aMinuteLater();
    for (String role : roles) {
      if (later.serves(role)) {
        later = later.take(pong(role, pid(role)));
      }
    }
    moves.may("MinutePassed", arguments(), later.take(new SupervisorEvent.Ticked(NOW)));
  }

  private void stop() {
    for (String how : allowed("stop", "force")) {
      incident("StopAsked", how, new SupervisorEvent.StopAsked(how.equals("stop"), NOW));
    }
    if (world.has(CONTROLLER, "well")) {
      for (String how : allowed("fenced", "panic")) {
        incident("FencedAlive", how, new SupervisorEvent.FencedAlive(how.equals("panic"), "", NOW));
      }
      if (world.asked("AskLeave", CONTROLLER)) {
        SupervisorWorld moved = world.without("AskLeave", CONTROLLER).withResource("barred");
        act("Left", arguments(), moved, new SupervisorEvent.LeaveEnded(true, "", NOW));
      }
    }
    if (world.asked("Broken", "")) {
      SupervisorEvent event = new SupervisorEvent.LeaveEnded(false, "", NOW);
      act("LeaveFailed", arguments(), world.without("Broken", ""), event);
    }
    for (String role : roles) {
      if (world.asked("Finish", role) && world.has(role, "well")) {
        SupervisorEvent event = new SupervisorEvent.Finished(role, pid(role), NOW);
        act("Finished", arguments("r", Tla.of(role)), world.without("Finish", role), event);
      }
    }
  }

  private void resource() {
    boolean quorate = world.node().watchdog().quorate();
    boolean runs = world.host().resource().equals("started");
    if (world.hasWatchdog() && world.serves(CONTROLLER) && !quorate) {
      moves.may("QuorumTold", arguments(), world.take(new SupervisorEvent.QuorumTold(true, NOW)));
    }
    if (world.asked("Question", EXECUTOR) && world.has(EXECUTOR, "well")) {
      moves.may(
          "HoldingTold",
          arguments(),
          world
              .without("Question", EXECUTOR)
              .take(new SupervisorEvent.HoldingTold(runs, NOW, NOW)));
    }
    if (world.asked("CloseExecutor", EXECUTOR) && world.has(EXECUTOR, "well")) {
      moves.may(
          "ExecutorClosed",
          arguments(),
          world
              .without("CloseExecutor", EXECUTOR)
              .withResource(runs ? "started" : "barred")
              .take(new SupervisorEvent.ExecutorClosed(runs, NOW)));
    }
    boolean counts =
        world.done().contains(new Deed("ArmWatchdog", ""))
            && !world.done().contains(new Deed("DisarmWatchdog", ""));
    if (counts && world.has(EXECUTOR, "well") && world.host().resource().equals("none")) {
      moves.may("ResourceStarts", arguments(), world.withResource("started"));
    }
  }

  private void strays(String role) {
    if (role.equals(CONTROLLER) && !world.is(role, RolePhase.DOWN)) {
      stray(role, true, new SupervisorEvent.GaveUpBefore(0, NOW));
    }
    if (!world.asked("Find", role)) {
      stray(role, true, new SupervisorEvent.Found(role, pid(role), NOW));
    }
    if (!world.asked("Launch", role)) {
      stray(role, true, new SupervisorEvent.Launched(role, pid(role), NOW));
    }
    if (world.asked("Kill", role) || world.asked("Terminate", role)) {
      stray(role, true, pong(role, pid(role)));
    }
    if (!world.asked("Finish", role)) {
      stray(role, true, new SupervisorEvent.Finished(role, pid(role), NOW));
    }
    stray(role, false, pong(role, EARLIER_PID));
    stray(
        role,
        false,
        new SupervisorEvent.Exited(role, EARLIER_PID, build(false), RoleProcessExit.of(""), NOW));
    stray(role, false, new SupervisorEvent.StoodStill(role, EARLIER_PID, NOW));
    stray(role, false, new SupervisorEvent.Finished(role, EARLIER_PID, NOW));
  }

  private void stray(String role, boolean own, SupervisorEvent event) {
    Tla kind = Tla.of(event.getClass().getSimpleName());
    act("Stray", arguments("kind", kind, "r", Tla.of(role), "own", Tla.of(own)), world, event);
  }

  /** A refused event does not count as an incident. */
  private void incident(String action, String how, SupervisorEvent event) {
    boolean taken = world.outcome(event).equals("Taken");
    act(action, arguments("how", Tla.of(how)), taken ? world.spent() : world, event);
  }

  private void act(
      String action, Map<String, Tla> given, SupervisorWorld next, SupervisorEvent event) {
    Map<String, Tla> label = new TreeMap<>(given);
    label.put("o", Tla.of(next.outcome(event)));
    moves.may(action, label, next.take(event));
  }

  private SupervisorEvent pong(String role, long pid) {
    return new SupervisorEvent.Ponged(role, pid, build(world.host().foreign().contains(role)), NOW);
  }

  private static String build(boolean other) {
    return other ? SupervisorBinding.OTHER_BUILD : SupervisorBinding.BUILD;
  }

  private boolean isBusy(String role) {
    return world.asked("Find", role)
        || world.asked("Launch", role)
        || owesItsFirstAnswer(role)
        || obeys(role)
        || (world.has(role, "well")
            && Stream.of("Finish", "Question", "CloseExecutor")
                .anyMatch(type -> world.asked(type, role)));
  }

  private boolean owesItsFirstAnswer(String role) {
    return world.has(role, "well")
        && world.asked("Ping", role)
        && world.is(role, RolePhase.STARTING);
  }

  private boolean obeys(String role) {
    boolean well = world.has(role, "well");
    return (well && world.asked("Terminate", role))
        || ((well || world.has(role, "hung")) && world.asked("Kill", role));
  }

  private List<String> allowed(String... kinds) {
    return Stream.of(kinds).filter(this::may).toList();
  }

  private boolean may(String kind) {
    return incidents.kinds().contains(kind) && world.host().incidents() < incidents.most();
  }
}
