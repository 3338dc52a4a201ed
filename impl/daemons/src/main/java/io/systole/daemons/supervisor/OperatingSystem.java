package io.systole.daemons.supervisor;

import io.systole.daemons.runtime.RoleException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Everything that a supervisor uses of its host besides the platform: processes, the watchdog and
 * the service manager. The simulator has its own implementation, to run the real supervisor.
 */
public interface OperatingSystem {

  /** Milliseconds of a clock that never goes back; more than 0. */
  long uptimeMillis();

  /** The build that a process started now would run. */
  String installedBuild();

  /** The process that serves a role, if an earlier supervisor has left one. May block. */
  Optional<Supervised> find(String role);

  /** Starts {@code systoled} with {@code program} as its argument. May block. */
  Supervised launch(String program) throws IOException;

  /** Removes the socket of a role that has ended. */
  void sweep(String role) throws IOException;

  /**
   * The node's watchdog, if it has one. The device is not opened yet.
   *
   * @param failed receives the reason for a failure of the device, on any thread
   * @throws RoleException if the configured watchdog is missing
   */
  Optional<Watchdog> watchdog(Consumer<String> failed) throws RoleException;

  /** Restarts the machine without waiting for anything. */
  void restartMachine();

  boolean hasServiceManager();

  /** Sends a line of the protocol of {@code sd_notify}, if a service manager listens. */
  void notifyManager(String line);

  /** Starts the node's periodic health checks and log rotation. */
  void beginChores();

  void endChores();

  /** A process that serves one or more roles. */
  interface Supervised {

    long pid();

    boolean isAlive();

    /** The processor time that the process has used, if the system reports it. */
    default Optional<Duration> processorTime() {
      return Optional.empty();
    }

    /** Whether this supervisor has started the process. */
    boolean isChild();

    /** Calls {@code ended} when a child process ends. For an adopted process it does nothing. */
    void onExit(Consumer<RoleProcessExit> ended);

    void terminate();

    void kill();

    /** Makes the process log its thread stacks, and resumes it if it is stopped. May block. */
    void dumpStacks() throws IOException;
  }

  /** A device that resets the node unless it is fed. */
  interface Watchdog {

    /** Whether an earlier supervisor has left the device armed. */
    boolean isInherited();

    /** Opens the device, which arms and feeds it. */
    void arm();

    void feed();

    /** Disarms the device, and waits until that is done. */
    void disarm();
  }
}
