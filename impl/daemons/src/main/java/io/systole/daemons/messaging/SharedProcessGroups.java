package io.systole.daemons.messaging;

import com.google.common.collect.ImmutableSet;
import io.systole.cluster.ClusterEngine;
import io.systole.cluster.EngineException;
import io.systole.cluster.EngineListener;
import io.systole.daemons.runtime.EpochMessage;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Lets several processes of a node join the same process group. The node joins once, and all those
 * processes receive the messages. Only the groups in {@code SHARED} work this way. Other groups
 * have one process per node, so that the end of that process changes the view.
 */
public final class SharedProcessGroups {

  static final ImmutableSet<String> SHARED = ImmutableSet.of(EpochMessage.GROUP);

  private final TreeMap<String, Shared> shared = new TreeMap<>();

  /** Joins a group for one process of the node. */
  public ClusterEngine.Group join(ClusterEngine engine, String group, EngineListener listener)
      throws EngineException {
    return SHARED.contains(group) ? share(engine, group, listener) : engine.join(group, listener);
  }

  private synchronized ClusterEngine.Group share(
      ClusterEngine engine, String group, EngineListener listener) throws EngineException {
    Shared place = shared.get(group);
    if (place == null) {
      place = new Shared(group);
      place.open(engine);
      shared.put(group, place);
    }
    return place.add(listener);
  }

  private synchronized void leave(Shared place, EngineListener listener) {
    if (place.remove(listener)) {
      shared.remove(place.name, place);
      place.close();
    }
  }

  /** Forgets a disconnected group, so that the next process joins it anew at the engine. */
  private synchronized void forget(Shared place) {
    shared.remove(place.name, place);
  }

  /** The node's single membership in a group, which its processes share. */
  private final class Shared implements EngineListener {

    private final String name;
    private final List<EngineListener> listeners = new ArrayList<>();
    private Optional<ClusterEngine.Group> group = Optional.empty();
    private Optional<View> view = Optional.empty();

    Shared(String name) {
      this.name = name;
    }

    void open(ClusterEngine engine) throws EngineException {
      group = Optional.of(engine.join(name, this));
    }

    void close() {
      group.ifPresent(ClusterEngine.Group::close);
    }

    /** Adds a process. It receives the current view first. */
    synchronized ClusterEngine.Group add(EngineListener listener) {
      listeners.add(listener);
      view.ifPresent(listener::viewChanged);
      return new ClusterEngine.Group() {
        @Override
        public void multicast(Element message) {
          group.orElseThrow().multicast(message);
        }

        @Override
        public void close() {
          leave(Shared.this, listener);
        }
      };
    }

    /** Removes a process's listener. Returns whether it was the last listener. */
    synchronized boolean remove(EngineListener listener) {
      return listeners.remove(listener) && listeners.isEmpty();
    }

    @Override
    public synchronized void viewChanged(View changed) {
      view = Optional.of(changed);
      listeners.forEach(listener -> listener.viewChanged(changed));
    }

    @Override
    public synchronized void delivered(NodeName sender, Element message) {
      listeners.forEach(listener -> listener.delivered(sender, message));
    }

    @Override
    public void disconnected(String reason) {
      forget(this);
      take().forEach(listener -> listener.disconnected(reason));
    }

    private synchronized List<EngineListener> take() {
      List<EngineListener> taken = List.copyOf(listeners);
      listeners.clear();
      return taken;
    }
  }
}
