package io.systole.coordination.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.systole.coordination.SnapshotFile;
import io.systole.coordination.StoreApiForClient;
import io.systole.coordination.store.StoreError;
import io.systole.coordination.store.StoreException;
import io.systole.coordination.wire.EtcdWire.ResponseHeader;
import io.systole.coordination.wire.EtcdWire.SnapshotResponse;
import java.util.Iterator;
import java.util.Set;

/**
 * Sends a snapshot as fast as the client reads. The store is immutable, so writes go on meanwhile.
 * Only the server's thread may use this class.
 */
final class SnapshotStream implements CallHandler {
  /** The limit of concurrent snapshots, because each keeps an old store in memory. */
  static final int MAX_STREAMS = 4;

  private final StoreApiForClient calls;
  private final ResponseSender out;
  private final BlockingTaskThread writer;
  private final Set<SnapshotStream> running;

  SnapshotStream(
      StoreApiForClient calls,
      ResponseSender out,
      BlockingTaskThread writer,
      Set<SnapshotStream> running) {
    this.calls = calls;
    this.out = out;
    this.writer = writer;
    this.running = running;
  }

  @Override
  public void request(Message request) throws StoreException {
    StoreError.DENIED.when(!calls.prefix().isEmpty());
    StoreError.BUSY.when(running.size() >= MAX_STREAMS);
    running.add(this);
    out.endOnFailure(
        calls
            .server()
            .read(false)
            .thenAccept(
                read -> send(calls.header(read.store()), SnapshotFile.pieces(read.store()))));
  }

  @Override
  public void cancel() {
    running.remove(this);
  }

  /** Sends the snapshot's next piece, and another when the client has room. Thread-safe. */
  private void send(ResponseHeader header, Iterator<ByteString> pieces) {
    out.endOnFailure(
        writer.run(() -> {
          if (pieces.hasNext()) {
            out.send(
                SnapshotResponse.newBuilder().setHeader(header).setBlob(pieces.next()).build());
            out.whenRoom(() -> send(header, pieces));
          } else {
            out.end(CallStatus.OK);
          }
          return true;
        }));
  }
}
