package io.systole.coordination.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.coordination.store.KeyRange;
import io.systole.coordination.wire.EtcdWire.CompactRequest;
import io.systole.coordination.wire.EtcdWire.DeleteRequest;
import io.systole.coordination.wire.EtcdWire.DeleteResponse;
import io.systole.coordination.wire.EtcdWire.HeaderResponse;
import io.systole.coordination.wire.EtcdWire.KeyEvent;
import io.systole.coordination.wire.EtcdWire.NoFields;
import io.systole.coordination.wire.EtcdWire.WatchCancel;
import io.systole.coordination.wire.EtcdWire.WatchCreate;
import io.systole.coordination.wire.EtcdWire.WatchRequest;
import io.systole.coordination.wire.EtcdWire.WatchResponse;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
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
    node.pass(Duration.ofSeconds(5));
    WatchResponse progress = stream.next(WatchResponse.parser());
    assertEquals(id, progress.getWatchId());
    assertEquals(revision, progress.getHeader().getRevision());
  }

  @Test
  void aClientThatDoesNotReadFallsBehindUntilACompactionCancelsItsWatch() throws Exception {
    try (GrpcClient slow = new GrpcClient(node.address())) {
      GrpcClient.Call stream = slow.open("Watch/Watch", "");
      long next = create(stream, watching("k", "")).getHeader().getRevision() + 1;
      long last = fallBehind(stream, 12);
      call("KV/Compact", CompactRequest.newBuilder().setRevision(last))
          .answer(HeaderResponse.parser());
      stream.stream().config().setAutoRead(true);

      WatchResponse response = stream.next(WatchResponse.parser());
      for (; !response.getCanceled(); response = stream.next(WatchResponse.parser())) {
        for (KeyEvent event : response.getEventsList()) {
          assertEquals(next++, event.getKv().getModRevision());
        }
        assertTrue(next <= last, "the server has kept all changes for this client");
      }
      assertEquals(last, response.getCompactRevision());
    }
  }

  @Test
  void progressIsNeverAheadOfChangesThatWereNotSent() throws Exception {
    try (GrpcClient slow = new GrpcClient(node.address())) {
      GrpcClient.Call stream = slow.open("Watch/Watch", "");
      long next =
          create(stream, watching("k", "").setProgressNotify(true)).getHeader().getRevision() + 1;
      long last = fallBehind(stream, 6);
      stream.send(WatchRequest.newBuilder().setProgressRequest(NoFields.getDefaultInstance()));
      node.pass(Duration.ofSeconds(5));
      node.pass(Duration.ofSeconds(5));
      stream.stream().config().setAutoRead(true);

      WatchResponse response = stream.next(WatchResponse.parser());
      for (; response.getEventsCount() > 0; response = stream.next(WatchResponse.parser())) {
        for (KeyEvent event : response.getEventsList()) {
          assertEquals(next++, event.getKv().getModRevision());
        }
        assertEquals(next - 1, response.getHeader().getRevision());
      }
      assertEquals(last + 1, next);
      assertEquals(-1, response.getWatchId());
      assertEquals(last, response.getHeader().getRevision());
    }
  }

  @Test
  void anIdleWatchSurvivesCompactions() throws Exception {
    GrpcClient.Call stream = created(watching("k", ""));
    put("other", "1");
    call("KV/Compact", CompactRequest.newBuilder().setRevision(put("other", "2")))
        .answer(HeaderResponse.parser());
    put("k", "v");
    assertEquals(List.of("PUT k=v"), events(stream));
  }

  @Test
  void everyKindOfRangeReceivesExactlyItsKeys() throws Exception {
    List<String> keys = List.of("a", "a/", "a/1", "a/2", "a0", "ab", "b", "c");
    List<String> ends = Stream.concat(Stream.of("", "\0"), keys.stream()).toList();
    GrpcClient.Call stream = client.open("Watch/Watch", "");
    Set<String> expected = new TreeSet<>();
    for (String from : keys) {
      for (String end : ends) {
        long id = create(stream, watching(from, end)).getWatchId();
        KeyRange range = new KeyRange(copyFromUtf8(from), copyFromUtf8(end));
        keys.stream()
            .filter(key -> range.contains(copyFromUtf8(key)))
            .forEach(key -> expected.add(id + " " + key));
      }
    }
    for (String key : keys) {
      put(key, "");
    }
    stream.send(WatchRequest.newBuilder().setProgressRequest(NoFields.getDefaultInstance()));
    Set<String> received = new TreeSet<>();
    for (WatchResponse one = stream.next(WatchResponse.parser());
        one.getWatchId() >= 0;
        one = stream.next(WatchResponse.parser())) {
      for (KeyEvent event : one.getEventsList()) {
        assertTrue(received.add(one.getWatchId() + " " + event.getKv().getKey().toStringUtf8()));
      }
    }
    assertEquals(expected, received);
  }

  @Test
  void aLargeRevisionComesInFragmentsIfTheClientAllowsThat() throws Exception {
    for (String key : List.of("k1", "k2", "k3")) {
      put(key, "x".repeat(600_000));
    }
    GrpcClient.Call whole = created(watching("k", "l").setPrevKv(true));
    GrpcClient.Call parts = created(watching("k", "l").setPrevKv(true).setFragment(true));
    call(
            "KV/DeleteRange",
            DeleteRequest.newBuilder().setKey(copyFromUtf8("k")).setRangeEnd(copyFromUtf8("l")))
        .answer(DeleteResponse.parser());
    assertEquals(3, whole.next(WatchResponse.parser()).getEventsCount());
    WatchResponse first = parts.next(WatchResponse.parser());
    WatchResponse second = parts.next(WatchResponse.parser());
    assertEquals(List.of(true, false), List.of(first.getFragment(), second.getFragment()));
    assertEquals(3, first.getEventsCount() + second.getEventsCount());
  }

  @Test
  void aWatchThatNeedsALeaderEndsThreeSecondsAfterTheQuorum() throws Exception {
    GrpcClient.Call stream = client.open("Watch/Watch", "", "hasleader", "true");
    create(stream, watching("k", ""));
    node.setQuorum(false);
    node.pass(Duration.ofSeconds(2));
    node.setQuorum(true);
    put("k", "v");
    assertEquals(List.of("PUT k=v"), events(stream));
    node.pass(Duration.ofSeconds(1));

    node.setQuorum(false);
    node.pass(Duration.ofSeconds(3));
    assertEquals("14 etcdserver: no leader", stream.status());
    GrpcClient.Call late = client.open("KV/Put", "", "hasleader", "true");
    assertEquals("14 etcdserver: no leader", late.send(putting("k", "w")).end().status());
  }

  /** Writes large values while the client does not read. Returns the last revision. */
  private long fallBehind(GrpcClient.Call stream, int values) throws Exception {
    stream.stream().config().setAutoRead(false);
    for (int i = 0; i < values; i++) {
      put("k", "x".repeat(250_000));
    }
    return node.committed().revision();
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
