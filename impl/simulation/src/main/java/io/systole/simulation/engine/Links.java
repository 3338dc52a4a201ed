package io.systole.simulation.engine;

import io.systole.kernel.NodeName;
import java.time.Duration;
import java.util.Comparator;
import java.util.TreeMap;
import java.util.TreeSet;

/** Which ways between nodes are cut, and which nodes' are clogged. */
final class Links {

  private final TreeSet<Way> cut = new TreeSet<>(Way.ORDER);
  private final TreeMap<NodeName, Duration> clogged = new TreeMap<>();

  private record Way(NodeName from, NodeName to) {
    static final Comparator<Way> ORDER = Comparator.comparing(Way::from).thenComparing(Way::to);
  }

  void cut(NodeName from, NodeName to) {
    cut.add(new Way(from, to));
  }

  boolean isCut(NodeName from, NodeName to) {
    return cut.contains(new Way(from, to));
  }

  void clog(NodeName node, Duration most) {
    clogged.put(node, most);
  }

  /** Returns the maximum extra delay of messages from and to the node. */
  Duration clog(NodeName node) {
    return clogged.getOrDefault(node, Duration.ZERO);
  }

  void mend() {
    cut.clear();
    clogged.clear();
  }

  /** Whether the link works in both directions. A one-way link counts as broken. */
  boolean connects(NodeName one, NodeName other) {
    return !cut.contains(new Way(one, other)) && !cut.contains(new Way(other, one));
  }
}
