package io.systole.coordination.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.systole.coordination.wire.EtcdWire.CompactRequest;
import io.systole.coordination.wire.EtcdWire.HeaderResponse;
import io.systole.coordination.wire.EtcdWire.NoFields;
import io.systole.coordination.wire.EtcdWire.WatchCancel;
import io.systole.coordination.wire.EtcdWire.WatchCreate;
import io.systole.coordination.wire.EtcdWire.WatchRequest;
import io.systole.coordination.wire.EtcdWire.WatchResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WatchStreamTest extends WithGrpc {
  @Test
  void aWatchReportsLaterChangesOfItsKeysWithTheirOldValues() throws Exception {
    put("a", "before");
    GrpcClient.Call stream = created(watching("a", "b").setPrevKv(true));
    put("b", "outside");
    put(putting("a", "leased").setLease(grant(2)));
    node.pass(Duration.ofSeconds(3));
    assertEquals(List.of("PUT a=leased after before"), events(stream));
    assertEquals(List.of("DELETE a= after leased"), events(stream));
  }

  @Test
  void aWatchFromThePastGoesOnThroughALossOfQuorum() throws Exception {
    put("k", "1");
    long start = put("k", "2");
    put("k", "3");
    GrpcClient.Call stream = created(watching("k", "").setStartRevision(start));
    assertEquals(List.of("PUT k=2", "PUT k=3"), events(stream));
    node.setQuorum(false);
    node.setQuorum(true);
    put("k", "4");
    assertEquals(List.of("PUT k=4"), events(stream));
  }

  @Test
  void aWatchBeforeTheHistoryIsCancelledWithTheOldestRevision() throws Exception {
    put("k", "1");
    long oldest = put("k", "2");
    call("KV/Compact", CompactRequest.newBuilder().setRevision(oldest))
        .answer(HeaderResponse.parser());
    WatchResponse end =
        created(watching("k", "").setStartRevision(oldest - 1)).next(WatchResponse.parser());
    assertTrue(end.getCanceled());
    assertEquals(oldest, end.getCompactRevision());
    assertEquals(List.of("PUT k=2"), events(created(watching("k", "").setStartRevision(oldest))));
  }

  @Test
  void cancelledAndFilteredWatchesReportNothingAndOthersGoOn() throws Exception {
    GrpcClient.Call stream = created(watching("k", "").setWatchId(1));
    assertTrue(create(stream, watching("k", "").setWatchId(1)).getCanceled(), "the id is in use");
    assertTrue(create(stream, watching("z", "a")).getCanceled(), "the range is empty");
    create(stream, watching("k", "").addFilters(WatchCreate.Filter.NOPUT));
    long last = create(stream, watching("k", "")).getWatchId();
    stream.send(WatchRequest.newBuilder().setCancelRequest(WatchCancel.newBuilder().setWatchId(1)));
    assertTrue(stream.next(WatchResponse.parser()).getCanceled());
    long revision = put("k", "v");
    assertEquals(last, stream.next(WatchResponse.parser()).getWatchId());
    stream.send(WatchRequest.newBuilder().setProgressRequest(NoFields.getDefaultInstance()));
    WatchResponse progress = stream.next(WatchResponse.parser());
    assertEquals(-1, progress.getWatchId());
    assertEquals(revision, progress.getHeader().getRevision());
  }

  @Test
  void anIdleWatchReportsItsProgressIfItHasAskedForThat() throws Exception {
    GrpcClient.Call stream = created(watching("k", ""));
    long id = create(stream, watching("k", "").setProgressNotify(true)).getWatchId();
    long revision = put("other", "v");
    node.pass(Duration.ofMinutes(10));
    WatchResponse progress = stream.next(WatchResponse.parser());
    assertEquals(id, progress.getWatchId());
    assertEquals(revision, progress.getHeader().getRevision());
  }

  @Test
  void aClientThatDoesNotReadIsCancelledInsteadOfFillingTheMemory() throws Exception {
    try (GrpcClient slow = new GrpcClient(node.address())) {
      GrpcClient.Call stream = slow.open("Watch/Watch", "");
      long next = create(stream, watching("k", "")).getHeader().getRevision() + 1;
      stream.stream().config().setAutoRead(false);
      String value = "x".repeat(500_000);
      for (int i = 0; i < 12; i++) {
        put("k", value);
      }
      long last = node.committed().revision();
      stream.stream().config().setAutoRead(true);
      WatchResponse response = ticking(stream);
      for (; !response.getCanceled(); response = ticking(stream)) {
        for (var event : response.getEventsList()) {
          assertEquals(next++, event.getKv().getModRevision());
        }
        assertTrue(next <= last, "the server has kept all changes for this client");
      }
      assertTrue(response.getCompactRevision() > next);
    }
  }

  /** The server finds at a tick that a client reads again. */
  private WatchResponse ticking(GrpcClient.Call stream) throws Exception {
    for (long tries = EtcdNode.PATIENCE.toMillis() / 10; tries > 0; tries--) {
      node.pass(Duration.ZERO);
      if (stream.received().poll(10, TimeUnit.MILLISECONDS) instanceof ByteString bytes) {
        return WatchResponse.parseFrom(bytes);
      }
    }
    throw new AssertionError("the watch does not go on");
  }

  private GrpcClient.Call created(WatchCreate.Builder request) throws Exception {
    GrpcClient.Call stream = client.open("Watch/Watch", "");
    assertFalse(create(stream, request).getCanceled());
    return stream;
  }

  private static WatchResponse create(GrpcClient.Call stream, WatchCreate.Builder request)
      throws Exception {
    WatchResponse response =
        stream
            .send(WatchRequest.newBuilder().setCreateRequest(request))
            .next(WatchResponse.parser());
    assertTrue(response.getCreated());
    return response;
  }

  private static List<String> events(GrpcClient.Call stream) throws Exception {
    return stream.next(WatchResponse.parser()).getEventsList().stream()
        .map(event ->
            event.getType()
                + " "
                + event.getKv().getKey().toStringUtf8()
                + "="
                + event.getKv().getValue().toStringUtf8()
                + (event.hasPrevKv()
                    ? " after " + event.getPrevKv().getValue().toStringUtf8()
                    : ""))
        .toList();
  }
}
