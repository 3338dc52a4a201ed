package io.systole.daemons.supervisor;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.ipc.IpcServer;
import io.systole.node.config.NodeConfiguration;
import java.util.List;

/**
 * Describes which roles of a node share a process. The supervisor identifies each process by a
 * role's name. For the shared core process, that name is {@code controller}.
 *
 * @param roles the roles, in the order in which they start
 * @param shared whether all roles that need no separate process run in one, the core process
 */
public record ProcessLayout(ImmutableList<String> roles, boolean shared) {
  /** The argument that makes {@code systoled} run the core process, which has most roles. */
  public static final String CORE = "core";

  /**
   * The roles that always have their own process. The engine and running agents must survive a
   * restart of the core process. The store is separate so that its clients cannot overload the core
   * process.
   */
  private static final ImmutableSet<String> ALONE =
      ImmutableSet.of(
          SupervisorMachine.MESSAGING, SupervisorMachine.EXECUTOR, SupervisorMachine.COORDINATION);

  /** Returns the layout that the running roles use, or this layout if too few roles run. */
  public ProcessLayout orAsRunning(NodeConfiguration configuration) {
    List<Long> owners =
        core().stream()
            .flatMap(role -> IpcServer.owner(configuration.socket(role)).stream().boxed())
            .toList();
    return owners.size() < 2
        ? this
        : new ProcessLayout(roles, owners.getFirst().equals(owners.getLast()));
  }

  /** The roles that can share the core process. */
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

  /** The argument of {@code systoled} that starts a role's process. It also names the log file. */
  String program(String role) {
    return isInCore(role) ? CORE : role;
  }

  private boolean isInCore(String role) {
    return shared && !ALONE.contains(role);
  }
}
