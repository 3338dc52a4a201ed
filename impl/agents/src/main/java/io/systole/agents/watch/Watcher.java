package io.systole.agents.watch;

import io.systole.kernel.AgentName;

/** Watches the resources of one machine. No method blocks. Safe for any thread. */
public interface Watcher {

  /** Receives the news of one watch, on any thread. It may be called after the watch has ended. */
  interface Listener {
    /**
     * The subject of the watch is known, or has changed.
     *
     * @param subject such as "process 812 (nginx)"; empty if there is nothing to watch
     */
    void watching(String subject);

    /** A process or the unit has ended. The text says which. */
    void ended(String evidence);

    /** A new watch has found no process. The resource may have none, or it has just ended. */
    default void foundNothing() {
      ended("no process was found");
    }
  }

  /** Begins to watch a resource that runs, in place of any earlier watch on it. */
  void watch(String resource, AgentName agent, Listener listener);

  void unwatch(String resource);
}
