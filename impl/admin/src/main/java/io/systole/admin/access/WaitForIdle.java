package io.systole.admin.access;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.cib.NodeState;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Waits until a cluster has nothing left to do. */
public final class WaitForIdle {

  private WaitForIdle() {}

  /**
   * Returns once the scheduler, asked with the CIB as it is, wants nothing to be done, and all
   * nodes have joined. What it wants changes with the CIB alone, so each change is a reason to ask
   * again, and nothing else is.
   */
  public static void await(ClusterClient cluster, Duration longest) throws AdminException {
    Element _ = until(cluster, longest, _ -> true);
  }

  /** The first CIB in which the cluster is idle and a condition holds. */
  public static Element until(ClusterClient cluster, Duration longest, Predicate<Element> condition)
      throws AdminException {
    BlockingQueue<Optional<Element>> changes = new LinkedBlockingQueue<>();
    cluster.watchCib(cib -> changes.add(Optional.of(cib)), () -> changes.add(Optional.empty()));
    long end = System.nanoTime() + longest.toNanos();
    while (true) {
      Element cib = latest(changes, end);
      if (condition.test(cib) && isIdle(cluster, cib)) {
        return cib;
      }
    }
  }

  public static boolean isIdle(ClusterClient cluster, Element cib) throws AdminException {
    return !hasWork(cluster.schedule(cib)) && nobodyIsComing(cib);
  }

  private static Element latest(BlockingQueue<Optional<Element>> changes, long end)
      throws AdminException {
    try {
      Optional<Element> next = changes.poll(end - System.nanoTime(), TimeUnit.NANOSECONDS);
      if (next == null) {
        throw new AdminException(
            Kind.TIMEOUT, "the cluster has still work to do", "See what with: crm_mon");
      }
      for (var newer = changes.poll(); newer != null; newer = changes.poll()) {
        next = newer;
      }
      return next.orElseThrow(() ->
          new AdminException(
              Kind.DISCONNECTED, "the CIB manager of this node has gone", "Try again."));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AdminException(Kind.ERROR, "interrupted", "");
    }
  }

  /** Pseudo actions alone change nothing. */
  private static boolean hasWork(Element graph) {
    return graph.descendants().anyMatch(element -> element.is("rsc_op") || element.is("crm_event"));
  }

  private static boolean nobodyIsComing(Element cib) {
    return cib.at("status").stream()
        .flatMap(status -> status.children("node_state").stream())
        .map(NodeState::new)
        .noneMatch(node -> node.hasController() && !node.hasJoined());
  }
}
