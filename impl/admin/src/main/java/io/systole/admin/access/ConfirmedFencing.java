package io.systole.admin.access;

import io.systole.admin.AdminException;
import io.systole.xml.Element;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Fences a node, and waits until the other nodes know the result. */
public final class ConfirmedFencing {

  private ConfirmedFencing() {}

  /**
   * Requests a fencing. The fencer reports a success before the other nodes know it, because the
   * engine must first drop the fenced node. So this method also waits until they know.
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
