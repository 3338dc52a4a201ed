package io.systole.simulation;

import com.google.common.collect.ImmutableList;
import io.systole.daemons.executor.HistoryResetAtShutdown;
import io.systole.daemons.supervisor.NodeStopReason;
import io.systole.daemons.supervisor.ProcessLayout;
import io.systole.daemons.supervisor.RoleProcessExit;
import io.systole.daemons.supervisor.SupervisorRole;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/** Runs the real supervisor as {@code systole.service} does, and holds the node's processes. */
final class SupervisorUnit implements NodeManager, SupervisorRole.Owner {

  private static final Duration SHORTEST_START = Duration.ofMillis(200);
  private static final Duration LONGEST_START = Duration.ofMillis(1500);

  private final SimNode node;
  private final ProcessLayout layout;
  private final Draws draws;
  private final Map<Role, SimulatedProcess> processes = new EnumMap<>(Role.class);
  private Optional<SupervisorRole> supervisor = Optional.empty();
  private String installed = SimulatedSocket.BUILD;

  /** Three boots of four have a shared process, as installed nodes do. */
  SupervisorUnit(SimNode node) {
    this.node = node;
    this.draws = node.cluster().draws(RandomStream.DAEMONS);
    this.layout =
        new ProcessLayout(
            Role.SUPERVISED.stream().map(Role::word).collect(ImmutableList.toImmutableList()),
            draws.chance(750));
  }

  @Override
  public void start() {
    afterStartTime(() -> {
      if (node.health().suffers(Sickness.DAEMON_CANNOT_START, Role.SUPERVISOR)) {
        start();
        return;
      }
      SupervisorRole role =
          new SupervisorRole(layout, context -> new SimulatedHost(node, this), this);
      supervisor = Optional.of(role);
      var _ = node.start(Role.SUPERVISOR, role, new Daemon.Identity(node.nextNumber(), installed));
    });
  }

  @Override
  public void kill(Role role) {
    if (role == Role.SUPERVISOR) {
      if (endSupervisor()) {
        start();
      }
    } else {
      find(role).ifPresent(SimulatedProcess::kill);
    }
  }

  @Override
  public void refuse(Role role) {
    find(role).ifPresent(process -> process.end(new RoleProcessExit("exit status 78", true)));
  }

  @Override
  public void stopInOrder() {
    supervisor.orElseThrow().askStop();
  }

  /** The end of any process shows that the program was replaced. */
  @Override
  public void replace() {
    installed = SimulatedSocket.BUILD + "-" + node.nextNumber();
    kill(node.roles().get(draws.below(node.roles().size())));
  }

  @Override
  public ImmutableList<Role> processOf(Role role) {
    return layout.shared() && layout.core().contains(role.word())
        ? rolesOf(ProcessLayout.CORE)
        : ImmutableList.of(role);
  }

  @Override
  public void ready() {
    node.cluster().story().told("all daemons of " + node.name() + " run");
  }

  @Override
  public void ended(NodeStopReason ending) {
    node.cluster().story().told(node.nameOf(Role.SUPERVISOR) + " ends with " + ending);
    node.init().after(Duration.ZERO, () -> afterEnd(ending));
  }

  String installed() {
    return installed;
  }

  Optional<SimulatedProcess> find(Role role) {
    return Optional.ofNullable(processes.get(role)).filter(SimulatedProcess::isAlive);
  }

  /** Starts {@code systoled PROGRAM}. */
  SimulatedProcess launch(String program) {
    ImmutableList<Role> roles = rolesOf(program);
    SimulatedProcess process =
        new SimulatedProcess(node, roles, new Daemon.Identity(node.nextNumber(), installed));
    afterStartTime(() -> {
      if (roles.stream().anyMatch(role -> find(role).isPresent())) {
        process.end(RoleProcessExit.of("its socket is in use"));
      } else if (process.isAlive()) {
        roles.forEach(role -> processes.put(role, process));
        process.run();
      }
    });
    return process;
  }

  private ImmutableList<Role> rolesOf(String program) {
    return program.equals(ProcessLayout.CORE)
        ? layout.core().stream().map(Role::of).collect(ImmutableList.toImmutableList())
        : ImmutableList.of(Role.of(program));
  }

  private void afterEnd(NodeStopReason ending) {
    if (!endSupervisor()) {
      return; // It was killed meanwhile, and its successor is on the way.
    }
    switch (ending) {
      case STOP -> {
        HistoryResetAtShutdown.forgetResources(
            node.disk(),
            node.configuration(),
            node.runId(),
            node.cluster().story().log(node.nameOf(Role.SUPERVISOR)));
        node.leave();
      }
      case MISCONFIGURED -> node.leave();
      case NEW_BUILD, GIVE_UP -> start();
      case FENCED -> node.halt();
    }
  }

  private boolean endSupervisor() {
    node.watchdog().ifPresent(SimulatedWatchdog::ownerDied);
    return node.end(Role.SUPERVISOR);
  }

  private void afterStartTime(Runnable start) {
    node.init().after(draws.between(SHORTEST_START, LONGEST_START), start);
  }
}
