package io.systole.refinement.store;

import static io.systole.refinement.store.StoreSimulationTest.answer;
import static io.systole.refinement.store.StoreSimulationTest.grant;
import static io.systole.refinement.store.StoreSimulationTest.settled;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.systole.coordination.StoreApiForClient;
import io.systole.coordination.StoreHealth;
import io.systole.coordination.store.StoreException;
import io.systole.coordination.wire.EtcdWire.LeaseRequest;
import io.systole.coordination.wire.EtcdWire.LeaseResponse;
import io.systole.coordination.wire.EtcdWire.PutRequest;
import io.systole.coordination.wire.EtcdWire.RangeRequest;
import io.systole.coordination.wire.EtcdWire.TxnRequest;
import io.systole.coordination.wire.EtcdWire.TxnResponse;
import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.kernel.NodeName;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The others serve beside a sick replica, and while it catches up. */
@Tag("slow")
class SickReplicaTest {
  private static final NodeName FIRST = new NodeName("n1");
  private static final NodeName SECOND = new NodeName("n2");
  private static final NodeName THIRD = new NodeName("n3");
  private static final ByteString KEY = ByteString.copyFromUtf8("key");

  @ParameterizedTest
  @CsvSource({
    "3, n1, pause",
    "3, n2, pause",
    "5, n1, pause",
    "3, n1, disk",
    "2, n1, disk",
    "2, n2, disk"
  })
  void aSickReplicaIsLeftOutAndCatchesUpByEntries(int size, String name, String fault)
      throws StoreException {
    SimulatedStores stores = settled(size);
    NodeName sick = new NodeName(name);
    NodeName healthy = sick.equals(FIRST) ? SECOND : FIRST;
    if (fault.equals("pause")) {
      stores.replica(sick).pause();
    } else {
      stores.hangDisk(sick);
    }
    CompletableFuture<Long> first = put(stores, healthy, "first");
    CompletableFuture<String> read = get(stores, healthy);
    stores.run(Duration.ofSeconds(3));
    assertEquals(2, first.resultNow(), "the request outlasts the change of the term");
    assertEquals(Future.State.SUCCESS, read.state());
    assertNotEquals(StoreHealth.Standing.IN, standing(stores, healthy, sick));

    stores.cure();
    stores.heal();
    assertEachWriteSucceeds(stores, healthy);
    assertEquals(StoreHealth.Standing.IN, standing(stores, healthy, sick));
    assertEquals("last", answer(stores, get(stores, sick)));
    assertEquals(0, stores.imageParts);
  }

  /** A process that wakes up writes into connections that its peers have closed. */
  @ParameterizedTest
  @CsvSource({"3, n1, pause", "3, n3, pause", "5, n1, pause", "3, n1, kill", "2, n2, kill"})
  void noLostMessageStopsTheReturnOfAReplica(int size, String name, String fault)
      throws StoreException {
    NodeName sick = new NodeName(name);
    for (int lost = 0; ; lost++) {
      SimulatedStores stores = settled(size);
      if (fault.equals("pause")) {
        stores.replica(sick).pause();
      } else {
        stores.kill(sick);
      }
      stores.run(Duration.ofSeconds(4));
      AtomicInteger before = new AtomicInteger(lost);
      stores.loses = message -> !message.hasHeartbeat() && before.getAndDecrement() == 0;
      stores.cure();
      stores.heal();
      stores.run(Duration.ofSeconds(5));
      if (before.get() >= 0) {
        assertTrue(lost > size, "the return needs messages");
        return;
      }
      for (NodeName node : stores.network.names()) {
        assertEquals(
            Optional.empty(),
            stores.replica(node).server.condition().waiting(),
            node + " after the loss of message " + lost);
      }
      assertEachWriteSucceeds(stores, sick);
    }
  }

  @Test
  void ofTwoNodesNoneGoesOnBesideAPausedProcess() throws StoreException {
    SimulatedStores stores = settled(2);
    stores.replica(SECOND).pause();
    stores.run(Duration.ofSeconds(5));
    StoreHealth.Waiting waiting = stores.replica(FIRST).server.condition().waiting().orElseThrow();
    assertEquals(StoreHealth.Reason.NEEDS_PEER, waiting.reason());
    assertTrue(put(stores, FIRST, "refused").isCompletedExceptionally());

    stores.cure();
    stores.run(Duration.ofSeconds(1));
    assertEachWriteSucceeds(stores, FIRST);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void aReplicaWithoutACopyGetsAnImageInPartsWhileTheOthersServe(int size) throws StoreException {
    SimulatedStores stores = settled(size);
    ByteString large = ByteString.copyFrom(new byte[1 << 20]);
    for (int key = 0; key < 40; key++) {
      PutRequest put =
          PutRequest.newBuilder()
              .setKey(ByteString.copyFromUtf8("large" + key))
              .setValue(large)
              .build();
      var _ = answer(stores, stores.replica(SECOND).calls.put(put));
    }
    stores.kill(FIRST);
    stores.disks.remove(FIRST);
    stores.run(Duration.ofSeconds(5));
    stores.heal();
    assertEachWriteSucceeds(stores, SECOND);
    assertEquals("last", answer(stores, get(stores, FIRST)));
    assertEquals(41, stores.replica(FIRST).server.committed().keys().size());
    assertTrue(stores.imageParts >= 40 && stores.imageParts < 45, stores.imageParts + " parts");
    assertTrue(stores.largestMessage < 3 << 20, stores.largestMessage + " bytes");
  }

  @Test
  void readsAndRenewalsTakeNoEntryAndTheLeaseOutlastsItsLeader() throws StoreException {
    SimulatedStores stores = settled(3);
    StoreApiForClient holder = stores.replica(THIRD).calls;
    long id = answer(stores, grant(stores.replica(THIRD), 5)).getID();
    LeaseRequest renewal = LeaseRequest.newBuilder().setID(id).build();
    int entries = stores.sent.count(ReplicaMessage.KindCase.ENTRY);
    for (int round = 0; round < 10; round++) {
      if (round == 5) {
        stores.replica(FIRST).pause();
      }
      CompletableFuture<LeaseResponse> renewed = holder.renew(renewal);
      CompletableFuture<TxnResponse> read = holder.txn(TxnRequest.getDefaultInstance());
      stores.run(Duration.ofSeconds(3));
      assertEquals(5, renewed.resultNow().getTTL());
      assertTrue(read.resultNow().getSucceeded());
    }
    assertEquals(entries, stores.sent.count(ReplicaMessage.KindCase.ENTRY));
    stores.run(Duration.ofSeconds(3));
    assertEquals(0, answer(stores, holder.renew(renewal)).getTTL());
  }

  @Test
  void severalBatchesAreUnderWay() throws StoreException {
    SimulatedStores stores = settled(3);
    List<CompletableFuture<Long>> puts = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      puts.add(put(stores, SECOND, "v" + i));
    }
    assertEquals(3, stores.sent.count(ReplicaMessage.KindCase.FORWARD));
    assertEquals(21, answer(stores, puts.getLast()));
    assertEquals(4, stores.sent.count(ReplicaMessage.KindCase.FORWARD));
  }

  /** The revision of the write. */
  static CompletableFuture<Long> put(SimulatedStores stores, NodeName node, String value)
      throws StoreException {
    return stores
        .replica(node)
        .calls
        .put(PutRequest.newBuilder().setKey(KEY).setValue(ByteString.copyFromUtf8(value)).build())
        .thenApply(done -> done.getHeader().getRevision());
  }

  static CompletableFuture<String> get(SimulatedStores stores, NodeName node)
      throws StoreException {
    return stores
        .replica(node)
        .calls
        .range(RangeRequest.newBuilder().setKey(KEY).build())
        .thenApply(read -> read.getCount() == 0 ? "" : read.getKvs(0).getValue().toStringUtf8());
  }

  /** Writes for 10 s. No write fails or takes a second. */
  private static void assertEachWriteSucceeds(SimulatedStores stores, NodeName node)
      throws StoreException {
    Deque<CompletableFuture<Long>> open = new ArrayDeque<>();
    for (int i = 0; i < 100; i++) {
      open.add(put(stores, node, "v" + i));
      stores.run(Duration.ofMillis(100));
      if (open.size() == 10) {
        assertEquals(Future.State.SUCCESS, open.remove().state(), "at write " + i);
      }
    }
    long _ = answer(stores, put(stores, node, "last"));
  }

  private static StoreHealth.Standing standing(SimulatedStores stores, NodeName at, NodeName of) {
    return stores.replica(at).server.condition().replicas().stream()
        .filter(replica -> replica.node().equals(of))
        .findFirst()
        .orElseThrow()
        .standing();
  }
}
