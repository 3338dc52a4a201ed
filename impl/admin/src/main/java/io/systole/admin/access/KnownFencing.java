package io.systole.admin.access;

import io.systole.admin.AdminException;
import io.systole.xml.Element;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A fencing that ends when the other nodes know its result. */
public final class KnownFencing {

  private KnownFencing() {}

  /**
   * Has a node fenced. After a success it waits until the other nodes have received the result,
   * which is when they have noticed the loss of the node.
   */
  public static Element run(ClusterClient cluster, Element request) throws AdminException {
    BlockingQueue<String> known = new LinkedBlockingQueue<>();
    try (ClusterClient watching = cluster.another()) {
      watching.subscribe("fencer", event -> known.add(event.id()), () -> known.add(""));
      Element fenced = cluster.fencer(request);
      if (fenced.attribute("status", "").equals("ok")) {
        awaitId(known, fenced.id());
      }
      return fenced;
    }
  }

  /** A success stays valid if the fencer ends or the wait times out. */
  private static void awaitId(BlockingQueue<String> known, String wanted) {
    long deadline = System.nanoTime() + ClusterClient.AGREEMENT.toNanos();
    try {
      String id;
      do {
        id = known.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
      } while (id != null && !id.isEmpty() && !id.equals(wanted));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
