package io.systole.simulation;

import com.google.common.collect.ImmutableList;
import io.systole.daemons.supervisor.RoleProcessExit;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A process that a supervisor has started. It runs one role, or the roles of the core. */
final class SimulatedProcess {

  private final SimNode node;
  private final ImmutableList<Role> roles;
  private final Daemon.Identity identity;
  private final CompletableFuture<RoleProcessExit> ended = new CompletableFuture<>();
  private boolean running;

  SimulatedProcess(SimNode node, ImmutableList<Role> roles, Daemon.Identity identity) {
    this.node = node;
    this.roles = roles;
    this.identity = identity;
  }

  long pid() {
    return identity.pid();
  }

  boolean isAlive() {
    return !ended.isDone();
  }

  void onExit(Consumer<RoleProcessExit> listener) {
    var _ = ended.thenAccept(listener);
  }

  /** The program is loaded, and its roles begin. */
  void run() {
    if (roles.stream()
        .anyMatch(role -> node.health().suffers(Sickness.DAEMON_CANNOT_START, role))) {
      end(RoleProcessExit.of("exit status 69"));
      return;
    }
    running = true;
    roles.forEach(role -> node.start(role, identity));
  }

  /** The roles stop one after another, last started first. */
  void terminate() {
    stop(running ? roles.reverse() : ImmutableList.of());
  }

  void kill() {
    end(RoleProcessExit.of("killed by signal 9"));
  }

  void resume() {
    if (running) {
      node.resume(roles.getFirst());
    }
  }

  void end(RoleProcessExit how) {
    if (running) {
      running = false;
      roles.forEach(node::end);
    }
    ended.complete(how);
  }

  private void stop(ImmutableList<Role> rest) {
    if (rest.isEmpty()) {
      end(RoleProcessExit.of("exit status 0"));
    } else if (running) {
      node.daemon(rest.getFirst()).orElseThrow().stop(() -> stop(rest.subList(1, rest.size())));
    }
  }
}
