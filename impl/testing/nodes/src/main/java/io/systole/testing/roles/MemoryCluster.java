package io.systole.testing.roles;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.systole.cluster.ClusterEngine;
import io.systole.cluster.EngineListener;
import io.systole.daemons.runtime.EngineFactory;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import io.systole.node.config.NodeConfiguration;
import io.systole.xml.Element;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * The engine for real roles in one process: groups with agreed order, and faults only on request. A
 * call delivers its events before it returns, unless the cluster is paused. For any thread.
 *
 * <p>The simulator's {@code InProcessNetwork} cannot serve here. It needs all roles on one thread,
 * and draws delays and losses.
 */
public final class MemoryCluster implements EngineFactory {

  /** For a member that only sends. */
  public static final EngineListener DEAF =
      new EngineListener() {
        @Override
        public void viewChanged(View view) {}

        @Override
        public void delivered(NodeName sender, Element message) {}

        @Override
        public void disconnected(String reason) {}
      };

  private final Map<String, ProcessGroup> groups = new TreeMap<>();
  private final Map<NodeName, UnaryOperator<Element>> readings = new TreeMap<>();
  private final Deque<Runnable> pending = new ArrayDeque<>();
  private ImmutableSet<NodeName> apart = ImmutableSet.of();
  private ImmutableSet<NodeName> alwaysUp = ImmutableSet.of();
  private int quorum;
  private boolean paused;
  private boolean delivering;

  /** A cluster in which every view is quorate. */
  public MemoryCluster() {
    this(1);
  }

  /** A cluster in which a view with so many nodes is quorate. */
  public MemoryCluster(int quorum) {
    this.quorum = quorum;
  }

  @Override
  public ClusterEngine open(NodeConfiguration configuration, String role, String build) {
    return engine(configuration.node());
  }

  /** A new connection of a node. */
  public ClusterEngine engine(NodeName node) {
    return new Connection(node);
  }

  /** Removes a node from a group as soon as it is a member, as if it had not answered. */
  public void putOut(NodeName node, String group) {
    inOrder(() -> {
      group(group).unwanted.add(node);
      group(group).removeUnwanted();
    });
  }

  /** Parts these nodes from the rest. With no nodes, all are together again. */
  public void part(NodeName... nodes) {
    inOrder(() -> {
      apart = ImmutableSet.copyOf(nodes);
      groups.values().forEach(ProcessGroup::formViews);
    });
  }

  /** Forms new views, which need so many nodes to be quorate. */
  public void setQuorum(int nodes) {
    inOrder(() -> {
      quorum = nodes;
      groups.values().forEach(ProcessGroup::formViews);
    });
  }

  /** Later views list these nodes also while they are no members of the group. */
  public void keepUp(NodeName... nodes) {
    inOrder(() -> alwaysUp = ImmutableSet.copyOf(nodes));
  }

  /** Passes each later message for a node through a function, which may change the message. */
  public void intercept(NodeName receiver, UnaryOperator<Element> reading) {
    inOrder(() -> readings.put(receiver, reading));
  }

  /** Delivers nothing until {@link #resume}. */
  public synchronized void pause() {
    paused = true;
  }

  public synchronized void resume() {
    paused = false;
    inOrder(() -> {});
  }

  /** The queue keeps the order also if a listener calls the engine. */
  private synchronized void inOrder(Runnable step) {
    pending.add(step);
    if (delivering) {
      return;
    }
    delivering = true;
    try {
      while (!paused && !pending.isEmpty()) {
        pending.remove().run();
      }
    } finally {
      delivering = false;
    }
  }

  private ProcessGroup group(String name) {
    return groups.computeIfAbsent(name, _ -> new ProcessGroup());
  }

  /** The views of each group are numbered from 1. */
  private final class ProcessGroup {

    final Map<NodeName, Member> members = new TreeMap<>();
    final Set<NodeName> unwanted = new TreeSet<>();
    private long views;

    Map<NodeName, Member> side(boolean isApart) {
      return Maps.filterKeys(members, node -> apart.contains(node) == isApart);
    }

    void formViews() {
      for (boolean isApart : List.of(false, true)) {
        ImmutableSortedSet<NodeName> names = ImmutableSortedSet.copyOf(side(isApart).keySet());
        if (!names.isEmpty()) {
          ImmutableSortedSet<NodeName> nodes =
              ImmutableSortedSet.copyOf(Sets.union(names, alwaysUp));
          ViewId id = new ViewId(++views, names.first());
          View view = new View(id, nodes, names, quorum, nodes.size() >= quorum);
          side(isApart).values().forEach(member -> member.listener.viewChanged(view));
        }
      }
    }

    void removeUnwanted() {
      for (Member member : List.copyOf(members.values())) {
        if (unwanted.remove(member.node)) {
          member.leave();
          member.listener.disconnected("it did not answer");
        }
      }
    }
  }

  private final class Connection implements ClusterEngine {

    private final NodeName node;
    private final List<Member> joined = new ArrayList<>();
    private boolean closed;

    Connection(NodeName node) {
      this.node = node;
    }

    @Override
    public NodeName self() {
      return node;
    }

    @Override
    public Group join(String group, EngineListener listener) {
      Member member = new Member(node, group, listener);
      inOrder(() -> {
        if (!closed) {
          joined.add(member);
          member.enter();
        }
      });
      return member;
    }

    @Override
    public void close() {
      inOrder(() -> {
        closed = true;
        joined.forEach(Member::leave);
      });
    }
  }

  /** One stay of a node in a group. After its end it neither sends nor removes a later stay. */
  private final class Member implements ClusterEngine.Group {

    final NodeName node;
    final EngineListener listener;
    private final String group;

    Member(NodeName node, String group, EngineListener listener) {
      this.node = node;
      this.group = group;
      this.listener = listener;
    }

    @Override
    public void multicast(Element message) {
      inOrder(() -> {
        Map<NodeName, Member> receivers = group(group).side(apart.contains(node));
        if (receivers.containsValue(this)) {
          receivers.values().forEach(receiver -> receiver.receive(node, message));
        }
      });
    }

    @Override
    public void close() {
      inOrder(this::leave);
    }

    void enter() {
      group(group).members.put(node, this);
      group(group).formViews();
      group(group).removeUnwanted();
    }

    void leave() {
      if (group(group).members.remove(node, this)) {
        group(group).formViews();
      }
    }

    private void receive(NodeName sender, Element message) {
      listener.delivered(sender, readings.getOrDefault(node, same -> same).apply(message));
    }
  }
}
