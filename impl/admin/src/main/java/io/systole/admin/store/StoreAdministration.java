package io.systole.admin.store;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.InputFiles;
import io.systole.admin.Session;
import io.systole.admin.access.ClusterClient;
import io.systole.node.config.CoordinationSettings;
import io.systole.node.config.NodeConfiguration;
import io.systole.posix.PrivateFiles;
import io.systole.xml.Element;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;

/** The actions of an administrator on the store for applications. */
public record StoreAdministration(Session session) {
  /** A store of the greatest size reaches all replicas within this time. */
  private static final Duration LONGEST_CHANGE = Duration.ofMinutes(30);

  public StoreStatus status() throws AdminException {
    try (ClusterClient client = client()) {
      return StoreStatus.of(client, session.configuration());
    }
  }

  /** Accepts the newest copy in reach, and returns the revision after its jump. */
  public long accept() throws AdminException {
    return StoreStatus.number(client().store(Element.of("accept"), LONGEST_CHANGE), "revision");
  }

  /**
   * Writes a snapshot in one step, with mode 0600.
   *
   * @param local whether this node's copy will do, which may be old
   */
  public SavedStore save(Path file, boolean local) throws AdminException {
    Path target = file.toAbsolutePath();
    try {
      Path fresh = Files.createTempFile(target.getParent(), ".", ".new");
      try {
        try (OutputStream out = PrivateFiles.stream(fresh)) {
          fetch(local, out);
        }
        PrivateFiles.synchronise(fresh);
        PrivateFiles.rename(fresh, target);
      } finally {
        Files.deleteIfExists(fresh);
      }
    } catch (IOException e) {
      throw new AdminException(
          Kind.CANNOT_CREATE, "cannot write " + file + ": " + InputFiles.reason(e), "");
    }
    return SavedStore.of(file);
  }

  /** Replaces the contents on all replicas, and returns the revision after its jump. */
  public long restore(SavedStore saved) throws AdminException {
    ClusterClient client = client();
    saved.send(part -> {
      Element _ =
          client.store(
              Element.of("restore-part", "data", Base64.getEncoder().encodeToString(part)));
    });
    return StoreStatus.number(client.store(Element.of("restore"), LONGEST_CHANGE), "revision");
  }

  /** Waits for a replica that has just started, until it serves or waits for consent. */
  public void awaitStart(Duration limit) throws AdminException {
    new ReplicaWaits(session, limit).untilStarted();
  }

  /** The settings of a node that has a store. */
  static CoordinationSettings settings(NodeConfiguration node) throws AdminException {
    return node.coordination()
        .orElseThrow(() ->
            new AdminException(
                Kind.CONFIGURATION,
                "this node has no store for applications",
                "Add <coordination/> to systole.xml on all nodes, and restart them."));
  }

  private ClusterClient client() throws AdminException {
    CoordinationSettings _ = settings(session.configuration());
    return session.cluster();
  }

  private void fetch(boolean local, OutputStream out) throws AdminException, IOException {
    ClusterClient client = client();
    Element piece = client.store(Element.of("snapshot", "local", Boolean.toString(local)));
    while (true) {
      out.write(Base64.getDecoder().decode(piece.attribute("data", "")));
      if (piece.attribute("last", "").equals("true")) {
        return;
      }
      piece = client.store(Element.of("next-piece"));
    }
  }
}
