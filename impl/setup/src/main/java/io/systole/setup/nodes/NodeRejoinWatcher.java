package io.systole.setup.nodes;

import io.systole.cib.NodeState;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Watches a node leave the cluster and come back. Thread-safe. */
public final class NodeRejoinWatcher {

  private final String node;
  private final CountDownLatch returned = new CountDownLatch(1);
  private boolean left;

  public NodeRejoinWatcher(String node) {
    this.node = node;
  }

  public synchronized void seen(Element cib) {
    boolean member =
        NodeState.all(cib).stream()
            .filter(state -> state.uname().equals(node))
            .anyMatch(state ->
                state.hasJoined() && state.element().attribute("crmd", "").equals("online"));
    if (!member) {
      left = true;
    } else if (left) {
      returned.countDown();
    }
  }

  /** Waits until the node has left and is a member again. Returns false on timeout. */
  public boolean await(Duration patience) {
    try {
      return returned.await(patience.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
