package io.systole.daemons.executor;

import com.google.common.collect.Maps;
import io.systole.agents.watch.ResourceWatcher;
import io.systole.daemons.runtime.EventLoop;
import io.systole.kernel.AgentName;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Notices when a resource of one node ends, for example by observing its process. Only the event
 * loop may use this.
 */
final class ResourceExitWatches {
  private final Supplier<ResourceWatcher> watcher;
  private final EventLoop loop;
  private final BiConsumer<String, String> hinted;
  private final Map<String, Open> open = new TreeMap<>();

  /**
   * Creates the watches of one node.
   *
   * @param hinted receives a resource's id and the evidence that it has ended, on the loop
   */
  ResourceExitWatches(
      Supplier<ResourceWatcher> watcher, EventLoop loop, BiConsumer<String, String> hinted) {
    this.watcher = watcher;
    this.loop = loop;
    this.hinted = hinted;
  }

  void open(String resource, AgentName agent) {
    Open watch = new Open(resource);
    open.put(resource, watch);
    watcher.get().watch(resource, agent, watch);
  }

  void close(String resource) {
    open.remove(resource);
    watcher.get().unwatch(resource);
  }

  void close() {
    List.copyOf(open.keySet()).forEach(this::close);
  }

  /** Maps each resource to its watched object, such as a process, or to "" if unknown. */
  Map<String, String> subjects() {
    return Maps.transformValues(open, watch -> watch.subject);
  }

  private final class Open implements ResourceWatcher.Listener {
    private final String resource;
    private volatile String subject = "";

    Open(String resource) {
      this.resource = resource;
    }

    @Override
    public void watching(String newSubject) {
      subject = newSubject;
    }

    @Override
    public void foundNothing() {
      ended("");
    }

    @Override
    public void ended(String evidence) {
      loop.post(
          "hint",
          () -> {
            if (open.containsKey(resource)) {
              hinted.accept(resource, evidence);
            }
          });
    }
  }
}
