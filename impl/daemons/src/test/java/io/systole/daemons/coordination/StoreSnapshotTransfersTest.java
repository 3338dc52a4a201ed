package io.systole.daemons.coordination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.Streams;
import com.google.protobuf.ByteString;
import io.systole.coordination.store.Store;
import io.systole.coordination.store.StoreImageCursor;
import io.systole.coordination.wire.EtcdWire.KeyValue;
import io.systole.coordination.wire.StoreWire.ImagePart;
import io.systole.coordination.wire.StoreWire.StoreImage;
import io.systole.ipc.ConnectedClient;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class StoreSnapshotTransfersTest {
  private static final Duration NOW = Duration.ZERO;

  private final StoreSnapshotTransfers transfers = new StoreSnapshotTransfers(4 << 20);
  private final Set<ConnectedClient> closed = new HashSet<>();

  /** A transfer needs only the identity of a connection, and whether it is open. */
  private ConnectedClient peer() {
    return (ConnectedClient)
        Proxy.newProxyInstance(
            ConnectedClient.class.getClassLoader(),
            new Class<?>[] {ConnectedClient.class},
            (self, method, arguments) ->
                switch (method.getName()) {
                  case "isOpen" -> !closed.contains((ConnectedClient) self);
                  case "hashCode" -> System.identityHashCode(self);
                  default -> throw new UnsupportedOperationException(method.getName());
                });
  }

  private static Store store(int mebibytes) {
    StoreImage.Builder image = StoreImage.newBuilder().setRevision(2);
    for (int i = 0; i < mebibytes; i++) {
      image.addKeys(
          KeyValue.newBuilder()
              .setKey(ByteString.copyFromUtf8("key" + i))
              .setValue(ByteString.copyFrom(new byte[1 << 20])));
    }
    return Store.of(image.build());
  }

  private static List<ByteString> parts(Store store) {
    return Streams.stream(StoreImageCursor.all(store)).map(ImagePart::toByteString).toList();
  }

  private static String refusal(Runnable request) {
    return assertThrows(StoreSnapshotTransfers.Refused.class, request::run).error().code();
  }

  @Test
  void snapshotsAreLimitedAndEndWithTheirConnectionOrTheirTime() {
    List<ConnectedClient> peers = Stream.generate(this::peer).limit(5).toList();
    peers.subList(0, 4).forEach(peer -> transfers.beginSnapshot(peer, store(2), NOW));
    assertEquals("busy", refusal(() -> transfers.beginSnapshot(peers.get(4), store(2), NOW)));
    closed.add(peers.getFirst());
    assertEquals(
        "false", transfers.beginSnapshot(peers.get(4), store(2), NOW).attribute("last", ""));
    assertEquals("true", transfers.nextPiece(peers.get(4), NOW).attribute("last", ""));
    transfers.dropAbandoned(StoreSnapshotTransfers.PATIENCE.plusSeconds(1));
    assertEquals("no-transfer", refusal(() -> transfers.nextPiece(peers.get(1), NOW)));
  }

  @Test
  void aRestoreNeedsAllPartsInOrderFromOneConnection() {
    ConnectedClient peer = peer();
    List<ByteString> parts = parts(store(3));
    transfers.receive(peer, parts.get(0), NOW);
    assertEquals("busy", refusal(() -> transfers.receive(peer(), parts.get(0), NOW)));
    assertEquals("malformed", refusal(() -> transfers.receive(peer, parts.get(2), NOW)));
    transfers.receive(peer, parts.get(0), NOW);
    assertEquals("malformed", refusal(() -> transfers.received(peer)));
    parts.forEach(part -> transfers.receive(peer, part, NOW));
    assertEquals(store(3), transfers.received(peer));
  }

  @Test
  void aSnapshotBeyondTheLimitIsRefusedAtItsFirstPart() {
    assertEquals("full", refusal(() -> transfers.receive(peer(), parts(store(7)).get(0), NOW)));
  }
}
