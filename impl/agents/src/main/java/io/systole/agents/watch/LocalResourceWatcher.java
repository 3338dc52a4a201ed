package io.systole.agents.watch;

import io.systole.kernel.AgentName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.logging.Logger;

/** Watches the resources of this machine. Starts its threads only when a watch needs them. */
public final class LocalResourceWatcher implements ResourceWatcher {
  private final Function<AgentName, Optional<String>> unitOf;
  private final OperationTimeSpans starts;
  private final Path bus;
  private final Logger log;
  private Optional<ProcessWatcher> processes = Optional.empty();
  private Optional<UnitWatcher> units = Optional.empty();

  /**
   * Creates a watcher that lasts as long as the process.
   *
   * @param unitOf the unit of systemd that an agent stands for, if any
   * @param bus the socket of the system's D-Bus
   */
  public LocalResourceWatcher(
      Function<AgentName, Optional<String>> unitOf,
      OperationTimeSpans starts,
      Path bus,
      Logger log) {
    this.unitOf = unitOf;
    this.starts = starts;
    this.bus = bus;
    this.log = log;
  }

  @Override
  public synchronized void watch(String resource, AgentName agent, Listener listener) {
    unwatch(resource);
    Optional<String> unit = unitOf.apply(agent);
    try {
      if (unit.isPresent()) {
        units = Optional.of(units.isPresent() ? units.get() : new UnitWatcher(bus, log));
        units.get().watch(resource, unit.get(), listener);
      } else {
        processes =
            Optional.of(processes.isPresent() ? processes.get() : new ProcessWatcher(starts, log));
        processes.get().watch(resource, listener);
      }
    } catch (IOException e) {
      log.warning(resource + " is not watched: " + e.getMessage());
      listener.watching("");
    }
  }

  @Override
  public synchronized void unwatch(String resource) {
    processes.ifPresent(watcher -> watcher.unwatch(resource));
    units.ifPresent(watcher -> watcher.unwatch(resource));
  }
}
