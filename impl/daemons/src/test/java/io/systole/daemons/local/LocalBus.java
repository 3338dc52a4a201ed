package io.systole.daemons.local;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import io.systole.cluster.ClusterEngine;
import io.systole.cluster.EngineListener;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import io.systole.xml.Element;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** An engine for nodes of one JVM, on one thread of its own. It fails only on request. */
public final class LocalBus implements AutoCloseable {

  /** For a member that only speaks. */
  public static final EngineListener DEAF =
      new EngineListener() {
        @Override
        public void viewChanged(View view) {}

        @Override
        public void delivered(NodeName sender, Element message) {}

        @Override
        public void disconnected(String reason) {}
      };

  private final Map<String, Map<NodeName, EngineListener>> groups = new TreeMap<>();
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("bus").factory());
  private final Set<NodeName> apart = new HashSet<>();
  private final Map<String, Runnable> atJoin = new HashMap<>();
  private long views;

  /** A node's connection. */
  public ClusterEngine engine(NodeName node) {
    return new Connection(node);
  }

  /** Takes a node out of a group as soon as it is in it, as if it had not answered. */
  public void putOut(NodeName node, String group) {
    thread.execute(() -> {
      EngineListener listener = groups.computeIfAbsent(group, _ -> new TreeMap<>()).remove(node);
      if (listener == null) {
        atJoin.put(group, () -> putOut(node, group));
      } else {
        listener.disconnected("it did not answer");
        changed(group);
      }
    });
  }

  /** Parts these nodes from the rest. With no nodes, all are together again. */
  public void part(NodeName... nodes) {
    thread.execute(() -> {
      apart.clear();
      apart.addAll(List.of(nodes));
      groups.keySet().forEach(this::changed);
    });
  }

  /** Delivers nothing until the returned future is completed. */
  public CompletableFuture<Boolean> pause() {
    CompletableFuture<Boolean> resumed = new CompletableFuture<>();
    thread.execute(resumed::join);
    return resumed;
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }

  private Map<NodeName, EngineListener> side(String group, boolean isApart) {
    return Maps.filterKeys(
        groups.getOrDefault(group, Map.of()), node -> apart.contains(node) == isApart);
  }

  private void changed(String group) {
    for (boolean isApart : List.of(false, true)) {
      Map<NodeName, EngineListener> members = side(group, isApart);
      ImmutableSortedSet<NodeName> names = ImmutableSortedSet.copyOf(members.keySet());
      if (!names.isEmpty()) {
        View view = new View(new ViewId(++views, names.first()), names, names, 1, true);
        members.values().forEach(listener -> listener.viewChanged(view));
      }
    }
  }

  private final class Connection implements ClusterEngine {

    private final NodeName node;

    /** For the bus's thread alone. A restarted role may have joined before this is closed. */
    private final Map<String, EngineListener> joined = new HashMap<>();

    Connection(NodeName node) {
      this.node = node;
    }

    @Override
    public NodeName self() {
      return node;
    }

    @Override
    public Group join(String group, EngineListener listener) {
      thread.execute(() -> {
        groups.computeIfAbsent(group, g -> new TreeMap<>()).put(node, listener);
        joined.put(group, listener);
        changed(group);
        Optional.ofNullable(atJoin.remove(group)).ifPresent(Runnable::run);
      });
      return new Membership(node, group);
    }

    @Override
    public void close() {
      thread.execute(() ->
          groups.forEach((group, members) -> {
            if (members.remove(node, joined.get(group))) {
              changed(group);
            }
          }));
    }
  }

  private final class Membership implements ClusterEngine.Group {

    private final NodeName node;
    private final String group;

    Membership(NodeName node, String group) {
      this.node = node;
      this.group = group;
    }

    @Override
    public void multicast(Element message) {
      thread.execute(() -> {
        Map<NodeName, EngineListener> members = side(group, apart.contains(node));
        if (members.containsKey(node)) {
          members.values().forEach(listener -> listener.delivered(node, message));
        }
      });
    }

    @Override
    public void close() {
      thread.execute(() -> {
        groups.getOrDefault(group, Map.of()).remove(node);
        changed(group);
      });
    }
  }
}
