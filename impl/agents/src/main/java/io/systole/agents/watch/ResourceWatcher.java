package io.systole.agents.watch;

import io.systole.kernel.AgentName;

/** Notices when a local resource's process or unit ends. Thread-safe; no method blocks. */
public interface ResourceWatcher {

  /** Receives the events about one resource, on any thread, even after {@code unwatch}. */
  interface Listener {
    /**
     * Reports the processes or the unit being watched, at first and after each change.
     *
     * @param subject a text such as "process 812 (nginx)"; empty if there is nothing to watch
     */
    void watching(String subject);

    /** A watched process or unit has ended. {@code evidence} is a message that names it. */
    void ended(String evidence);

    /** A new watch found no process. The resource has just died, or it runs without a process. */
    default void foundNothing() {
      ended("no process was found");
    }
  }

  /** Begins to watch a running resource. This replaces any earlier listener for it. */
  void watch(String resource, AgentName agent, Listener listener);

  void unwatch(String resource);
}
