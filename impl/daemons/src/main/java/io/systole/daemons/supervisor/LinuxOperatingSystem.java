package io.systole.daemons.supervisor;

import com.google.common.collect.ImmutableList;
import io.systole.daemons.health.NodeHealth;
import io.systole.daemons.runtime.RoleContext;
import io.systole.daemons.runtime.RoleException;
import io.systole.ipc.IpcServer;
import io.systole.node.BuildIds;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.logging.Level;

/** The machine on which this supervisor runs. */
public final class LinuxOperatingSystem implements OperatingSystem {

  private final RoleContext context;
  private final RoleLaunchCommand launcher;
  private final Optional<SystemdNotifier> manager;
  private final long epochNanos = System.nanoTime();
  private final Map<String, RoleProcess> launched = new ConcurrentHashMap<>();
  private final Set<String> crashed = ConcurrentHashMap.newKeySet();
  private Optional<NodeHealth> health = Optional.empty();

  public LinuxOperatingSystem(RoleContext context, RoleLaunchCommand launcher) {
    this.context = context;
    this.launcher = launcher;
    this.manager = manager(context);
  }

  private static Optional<SystemdNotifier> manager(RoleContext context) {
    try {
      return SystemdNotifier.of(System.getenv());
    } catch (IOException e) {
      context.log().warning(String.valueOf(e.getMessage()));
      return Optional.empty();
    }
  }

  @Override
  public long uptimeMillis() {
    return 1 + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - epochNanos);
  }

  @Override
  public String installedBuild() {
    return BuildIds.installed();
  }

  @Override
  public Optional<Supervised> find(String role) {
    OptionalLong owner = IpcServer.owner(context.socket(role));
    return owner.isPresent()
        ? RoleProcess.adopt(owner.getAsLong()).map(Supervised.class::cast)
        : Optional.empty();
  }

  @Override
  public Supervised launch(String program) throws IOException {
    RoleProcess last = launched.get(program);
    if (last != null && last.hasCrashed() && crashed.add(program)) {
      context
          .log()
          .warning(program + " has crashed, and runs without its class archive from now on");
    }
    ImmutableList.Builder<String> command = ImmutableList.builder();
    if (crashed.contains(program)) {
      command.add("/usr/bin/env", "SYSTOLE_ARCHIVE=/nonexistent");
    }
    RoleProcess process =
        RoleProcess.launch(
            command.addAll(launcher.command(program, context.configuration())).build(),
            context.configuration().log().resolve(program + ".log"));
    launched.put(program, process);
    return process;
  }

  @Override
  public void sweep(String role) throws IOException {
    IpcServer.sweep(context.socket(role));
  }

  @Override
  public Optional<Watchdog> watchdog(Consumer<String> failed) throws RoleException {
    return WatchdogFeeder.of(context, failed).map(Watchdog.class::cast);
  }

  @Override
  public void restartMachine() {
    EmergencyReboot.trigger(context);
  }

  @Override
  public boolean hasServiceManager() {
    return manager.isPresent();
  }

  @Override
  public void notifyManager(String line) {
    if (manager.isPresent()) {
      try {
        manager.get().send(line);
      } catch (IOException e) {
        // Only log this. If notifications keep failing, the service manager restarts us.
        context.log().log(Level.FINE, line + " was not sent", e);
      }
    }
  }

  @Override
  public void beginChores() {
    health = Optional.of(NodeHealth.watch(context));
    LogRotation.begin(context);
  }

  @Override
  public void endChores() {
    health.ifPresent(NodeHealth::close);
  }
}
