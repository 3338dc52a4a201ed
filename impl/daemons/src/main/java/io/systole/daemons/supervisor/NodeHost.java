package io.systole.daemons.supervisor;

import io.systole.daemons.runtime.RoleException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * All that a supervisor uses of its machine beside the platform: processes, the watchdog and the
 * service manager. The simulator has its own, and so runs the supervisor itself.
 */
public interface NodeHost {

  /** Milliseconds of a clock that never goes back; more than 0. */
  long uptimeMillis();

  /** The build that a process started now would run. */
  String installedBuild();

  /** The process that serves a role, if an earlier supervisor has left one. May block. */
  Optional<Supervised> find(String role);

  /** Starts {@code systoled PROGRAM}. May block. */
  Supervised launch(String program) throws IOException;

  /** Removes the socket of a role that has ended. */
  void sweep(String role) throws IOException;

  /**
   * The node's watchdog, if it has one. The device is not opened yet.
   *
   * @param failed receives, on any thread, what the device refused
   * @throws RoleException if a watchdog is configured that is not there
   */
  Optional<Watchdog> watchdog(Consumer<String> failed) throws RoleException;

  /** Restarts the machine without waiting for anything. */
  void restartMachine();

  boolean hasServiceManager();

  /** Sends a line of the protocol of {@code sd_notify}, if a service manager listens. */
  void notifyManager(String line);

  /** Begins the health checks and the rotation of the logs. */
  void beginChores();

  void endChores();

  /** A process that serves one or more roles. */
  interface Supervised {

    long pid();

    boolean isAlive();

    /** The processor time that it has used, if the system reports that. */
    default Optional<Duration> processorTime() {
      return Optional.empty();
    }

    /** Whether this supervisor has started it. */
    boolean isChild();

    /** Reports the end of a child. That of any other process has to be looked for. */
    void onExit(Consumer<RoleEnd> ended);

    /** Asks the process to end. */
    void terminate();

    void kill();

    /** Has the stacks written to the log. A stopped process goes on. May block. */
    void dumpStacks() throws IOException;
  }

  /** A device that resets the node unless it is fed. */
  interface Watchdog {

    /** Whether an earlier supervisor has left the device counting. */
    boolean isInherited();

    /** Opens the device, which feeds it. */
    void arm();

    void feed();

    /** Returns when the device counts no more. */
    void disarm();
  }
}
