package io.systole.process;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.systole.admin.AdminException;
import io.systole.admin.access.ClusterClient;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.WaitForIdle;
import io.systole.xml.Element;
import java.util.Collections;
import java.util.List;

/**
 * Recognises the reboot of a node by its new history of operations. A local node can be back before
 * the CIB shows it as offline.
 */
final class RebootWatch implements AutoCloseable {
  private final ClusterClient client;
  private final String node;
  private final List<String> before;

  /** The client is that of another node. */
  RebootWatch(ClusterClient client, String node) throws AdminException {
    this.client = client;
    this.node = node;
    this.before = operations(client.query(""), node);
    assertFalse(before.isEmpty(), node + " has no history");
  }

  /** Waits until the node is back and the cluster is idle. */
  void await() throws AdminException {
    Element _ =
        WaitForIdle.until(
            client,
            RealCluster.PATIENCE,
            cib ->
                ClusterStatus.of(cib).online(node)
                    && Collections.disjoint(before, operations(cib, node)));
  }

  @Override
  public void close() {
    client.close();
  }

  private static List<String> operations(Element cib, String node) {
    return cib.descendants()
        .filter(entry -> entry.is("lrm_rsc_op") && entry.attribute("on_node", "").equals(node))
        .map(entry -> entry.attribute("transition-key", ""))
        .toList();
  }
}
