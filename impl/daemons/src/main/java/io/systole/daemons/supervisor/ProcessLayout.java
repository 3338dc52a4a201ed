package io.systole.daemons.supervisor;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.ipc.IpcServer;
import io.systole.node.config.NodeConfiguration;
import java.util.List;

/**
 * How the roles of a node are divided among processes. The supervisor names each process after one
 * of its roles; the shared process is named after the controller.
 *
 * @param roles the roles, in the order in which they start
 * @param shared whether the controller's process, the core, runs all roles that need no separate
 *     process
 */
public record ProcessLayout(ImmutableList<String> roles, boolean shared) {
  /** The argument of {@code systoled} for the shared process. */
  public static final String CORE = "core";

  /**
   * The roles that always have their own process. The engine and running agents must survive a
   * restart of the core process, and the store's clients must not overload the core process.
   */
  private static final ImmutableSet<String> ALONE =
      ImmutableSet.of(
          SupervisorMachine.MESSAGING, SupervisorMachine.EXECUTOR, SupervisorMachine.COORDINATION);

  /** This layout, or else the layout of the daemons that an earlier supervisor left running. */
  public ProcessLayout orAsRunning(NodeConfiguration configuration) {
    List<Long> owners =
        core().stream()
            .flatMap(role -> IpcServer.owner(configuration.socket(role)).stream().boxed())
            .toList();
    return owners.size() < 2
        ? this
        : new ProcessLayout(roles, owners.getFirst().equals(owners.getLast()));
  }

  /** The roles of the shared process. */
  public ImmutableList<String> core() {
    return roles.stream()
        .filter(role -> !ALONE.contains(role))
        .collect(ImmutableList.toImmutableList());
  }

  ImmutableList<String> processes() {
    return roles.stream()
        .filter(role -> processOf(role).equals(role))
        .collect(ImmutableList.toImmutableList());
  }

  String processOf(String role) {
    return isInCore(role) ? SupervisorMachine.CONTROLLER : role;
  }

  /** The argument of {@code systoled} for the process of a role, and the name of its log. */
  String program(String role) {
    return isInCore(role) ? CORE : role;
  }

  private boolean isInCore(String role) {
    return shared && !ALONE.contains(role);
  }
}
