package io.systole.agents.watch;

import io.systole.kernel.AgentName;

/** Watches the resources of one machine. No method blocks. Safe for any thread. */
public interface ResourceWatcher {

  /** Receives the events of one watch, on any thread, possibly even after the watch has ended. */
  interface Listener {
    /**
     * Reports the processes or the unit being watched, at first and after each change.
     *
     * @param subject a text such as "process 812 (nginx)"; empty if there is nothing to watch
     */
    void watching(String subject);

    /** A process or the unit has ended. The text names which. */
    void ended(String evidence);

    /** A new watch has found no process. The resource may have none, or may just have ended. */
    default void foundNothing() {
      ended("no process was found");
    }
  }

  /** Begins to watch a resource that runs, in place of any earlier watch on it. */
  void watch(String resource, AgentName agent, Listener listener);

  void unwatch(String resource);
}
