package io.systole.daemons.coordination;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.systole.coordination.SnapshotFile;
import io.systole.coordination.store.Quotas;
import io.systole.coordination.store.Store;
import io.systole.coordination.store.StoreImageReader;
import io.systole.coordination.wire.StoreWire.ImagePart;
import io.systole.ipc.ConnectedClient;
import io.systole.ipc.IpcError;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * The snapshots and restores that are under way on the local socket. Each belongs to one
 * connection, and holds a store in memory until it ends. Only one worker thread may use this.
 */
final class StoreSnapshotTransfers {
  /** A transfer is dropped when its client sends nothing for so long. */
  static final Duration PATIENCE = Duration.ofMinutes(1);

  private static final int MAX_SNAPSHOTS = 4;

  private final long maxBytes;
  private final Map<ConnectedClient, Pending<Iterator<ByteString>>> snapshots = new HashMap<>();
  private final Map<ConnectedClient, Pending<StoreImageReader>> restores = new HashMap<>();

  static final class Refused extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient IpcError error;

    Refused(String code, String reason, String remedy) {
      super(reason);
      this.error = new IpcError(code, reason, remedy);
    }

    IpcError error() {
      return error;
    }
  }

  private record Pending<T>(T state, Duration since) {}

  StoreSnapshotTransfers(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  Element beginSnapshot(ConnectedClient peer, Store store, Duration now) {
    dropAbandoned(now);
    if (!snapshots.containsKey(peer) && snapshots.size() >= MAX_SNAPSHOTS) {
      throw new Refused("busy", MAX_SNAPSHOTS + " snapshots are under way", "try again later");
    }
    snapshots.put(peer, new Pending<>(SnapshotFile.pieces(store), now));
    return nextPiece(peer, now);
  }

  Element nextPiece(ConnectedClient peer, Duration now) {
    Iterator<ByteString> rest = take(snapshots, peer);
    ByteString piece = rest.next();
    if (rest.hasNext()) {
      snapshots.put(peer, new Pending<>(rest, now));
    }
    return Element.of(
        "piece",
        "data",
        StoreClientRequests.text(piece),
        "last",
        Boolean.toString(!rest.hasNext()));
  }

  /** Accepts the next part of a snapshot to restore. The first part begins the restore. */
  void receive(ConnectedClient peer, ByteString data, Duration now) {
    dropAbandoned(now);
    if (!restores.isEmpty() && !restores.containsKey(peer)) {
      throw new Refused("busy", "another restore is under way", "try again later");
    }
    ImagePart part;
    try {
      part = ImagePart.parseFrom(data);
    } catch (InvalidProtocolBufferException e) {
      throw new Refused("malformed", "a part of the snapshot can't be read: " + e.getMessage(), "");
    }
    StoreImageReader reader = part.hasHead() ? StoreImageReader.START : take(restores, peer);
    if (!reader.expects(part) || part.getEventsCount() > 0) {
      throw new Refused("malformed", "this is not the next part of the snapshot", "");
    }
    reader = reader.plus(part);
    long bytes = Math.max(part.getHead().getBytes(), reader.partial().bytes());
    if (bytes > Quotas.withReserves(maxBytes)) {
      throw new Refused(
          "full",
          "the snapshot has "
              + (bytes >> 20)
              + " MiB, and the limit is "
              + (maxBytes >> 20)
              + " MiB",
          "raise mebibytes of <coordination> on all nodes, and restart them");
    }
    restores.put(peer, new Pending<>(reader, now));
  }

  /** Ends a restore's upload, and returns the store built from the client's parts. */
  Store received(ConnectedClient peer) {
    return take(restores, peer)
        .store()
        .orElseThrow(() -> new Refused("malformed", "the snapshot lacks its last part", ""));
  }

  void dropAbandoned(Duration now) {
    for (Map<ConnectedClient, ? extends Pending<?>> all : List.of(snapshots, restores)) {
      all.entrySet()
          .removeIf(one ->
              !one.getKey().isOpen() || now.minus(one.getValue().since()).compareTo(PATIENCE) > 0);
    }
  }

  private static <T> T take(Map<ConnectedClient, Pending<T>> all, ConnectedClient peer) {
    Pending<T> pending = all.remove(peer);
    if (pending == null) {
      throw new Refused(
          "no-transfer", "this connection has no transfer, or has paused too long", "begin again");
    }
    return pending.state;
  }
}
