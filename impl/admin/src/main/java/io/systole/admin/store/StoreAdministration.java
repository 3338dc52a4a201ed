package io.systole.admin.store;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.ClusterClient;
import io.systole.admin.access.Session;
import io.systole.node.config.CoordinationSettings;
import io.systole.node.config.NodeConfiguration;
import io.systole.xml.Element;
import java.time.Duration;

/** The actions of an administrator on the store for applications. */
public record StoreAdministration(Session session) {
  /** Even the largest store is copied to all replicas within this time. */
  private static final Duration LONGEST_CHANGE = Duration.ofMinutes(30);

  public StoreStatus status() throws AdminException {
    try (ClusterClient client = client()) {
      return StoreStatus.of(client, session.configuration());
    }
  }

  /**
   * Gives consent to go on with the newest reachable copy of the store. Returns the store's new
   * revision, which is far above the earlier ones.
   */
  public long accept() throws AdminException {
    return replaceContents(client(), "accept");
  }

  /**
   * Sends a request, such as "accept", after which all replicas replace their contents. Returns the
   * store's new revision, which is far above the earlier ones.
   */
  public static long replaceContents(ClusterClient client, String request) throws AdminException {
    return StoreStatus.number(client.store(Element.of(request), LONGEST_CHANGE), "revision");
  }

  /** Waits for a replica that has just started, until it serves or waits for consent. */
  public void awaitStart(Duration limit) throws AdminException {
    new StoreReplicaWaiter(session, limit).untilStarted();
  }

  static CoordinationSettings settings(NodeConfiguration node) throws AdminException {
    return node.coordination()
        .orElseThrow(() ->
            new AdminException(
                Kind.CONFIGURATION,
                "this node has no store for applications",
                "Add <coordination/> to systole.xml on all nodes, and restart them."));
  }

  /** A new connection. Fails if this node has no store. */
  public ClusterClient client() throws AdminException {
    CoordinationSettings _ = settings(session.configuration());
    return session.cluster();
  }
}
