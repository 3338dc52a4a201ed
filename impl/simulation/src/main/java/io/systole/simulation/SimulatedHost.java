package io.systole.simulation;

import io.systole.daemons.supervisor.OperatingSystem;
import io.systole.daemons.supervisor.RoleProcessExit;
import java.util.Optional;
import java.util.function.Consumer;

/** A simulated node as its supervisor finds it. It has no log files and no health checks. */
record SimulatedHost(SimNode node, SupervisorUnit unit) implements OperatingSystem {

  @Override
  public long uptimeMillis() {
    return 1 + node.cluster().network().time().now().toMillis();
  }

  @Override
  public String installedBuild() {
    return unit.installed();
  }

  @Override
  public Optional<Supervised> find(String role) {
    return unit.find(Role.of(role)).map(process -> new Handle(process, false));
  }

  @Override
  public Supervised launch(String program) {
    return new Handle(unit.launch(program), true);
  }

  @Override
  public void sweep(String role) {
    // A simulated socket ends with its daemon.
  }

  @Override
  public Optional<Watchdog> watchdog(Consumer<String> failed) {
    return node.watchdog().map(Watchdog.class::cast);
  }

  @Override
  public void restartMachine() {
    node.halt();
  }

  @Override
  public boolean hasServiceManager() {
    return true;
  }

  @Override
  public void notifyManager(String line) {
    // The unit acts on the supervisor's end alone.
  }

  @Override
  public void beginChores() {}

  @Override
  public void endChores() {}

  private record Handle(SimulatedProcess process, boolean isChild) implements Supervised {

    @Override
    public long pid() {
      return process.pid();
    }

    @Override
    public boolean isAlive() {
      return process.isAlive();
    }

    @Override
    public void onExit(Consumer<RoleProcessExit> ended) {
      if (isChild) {
        process.onExit(ended);
      }
    }

    @Override
    public void terminate() {
      process.terminate();
    }

    @Override
    public void kill() {
      process.kill();
    }

    @Override
    public void dumpStacks() {
      process.resume();
    }
  }
}
