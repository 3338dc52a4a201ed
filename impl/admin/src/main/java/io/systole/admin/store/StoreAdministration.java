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
  /** The time limit for copying the store to all replicas. It suffices for the largest store. */
  private static final Duration LONGEST_CHANGE = Duration.ofMinutes(30);

  public StoreStatus status() throws AdminException {
    try (ClusterClient client = client()) {
      return StoreStatus.of(client, session.configuration());
    }
  }

  /**
   * Gives consent to go on with the newest reachable copy of the store. Returns the store's new
   * revision number, which jumps far beyond all earlier revision numbers.
   */
  public long accept() throws AdminException {
    return replaceContents(client(), "accept");
  }

  /**
   * Makes all replicas adopt one copy of the store: the newest reachable copy for the request
   * "accept", or a snapshot for "restore". Returns the new revision, which is far above all earlier
   * ones.
   */
  public static long replaceContents(ClusterClient client, String request) throws AdminException {
    return StoreStatus.number(client.store(Element.of(request), LONGEST_CHANGE), "revision");
  }

  /** Waits until a newly started replica serves requests or needs consent. */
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
