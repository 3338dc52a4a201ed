package io.systole.client;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cluster.ClusterEngine;
import io.systole.cluster.EngineListener;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import io.systole.xml.Element;
import java.util.Optional;

/** The engine of a cluster of one node. The test gives and takes its quorum. */
final class LoneEngine implements ClusterEngine, ClusterEngine.Group {
  private static final NodeName NODE = new NodeName("n1");

  private Optional<EngineListener> member = Optional.empty();
  private long views;

  @Override
  public NodeName self() {
    return NODE;
  }

  @Override
  public synchronized Group join(String group, EngineListener listener) {
    member = Optional.of(listener);
    setQuorum(true);
    return this;
  }

  synchronized void setQuorum(boolean quorate) {
    ImmutableSortedSet<NodeName> nodes = ImmutableSortedSet.of(NODE);
    member.orElseThrow().viewChanged(new View(new ViewId(++views, NODE), nodes, nodes, 1, quorate));
  }

  @Override
  public synchronized void multicast(Element message) {
    member.ifPresent(listener -> listener.delivered(NODE, message));
  }

  @Override
  public synchronized void close() {
    member = Optional.empty();
  }
}
