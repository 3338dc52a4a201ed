package io.systole.coordination.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.systole.coordination.wire.EtcdWire.CampaignResponse;
import io.systole.coordination.wire.EtcdWire.HeaderResponse;
import io.systole.coordination.wire.EtcdWire.KeyEvent;
import io.systole.coordination.wire.EtcdWire.LeaderKey;
import io.systole.coordination.wire.EtcdWire.LeaderRequest;
import io.systole.coordination.wire.EtcdWire.LeaderResponse;
import io.systole.coordination.wire.EtcdWire.LeaseRequest;
import io.systole.coordination.wire.EtcdWire.LockResponse;
import io.systole.coordination.wire.EtcdWire.ProclaimRequest;
import io.systole.coordination.wire.EtcdWire.QueueRequest;
import io.systole.coordination.wire.EtcdWire.UnlockRequest;
import io.systole.coordination.wire.EtcdWire.WatchResponse;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The services Lock and Election. */
class LockAndElectionMethodsTest extends WithGrpc {
  private static final String ELECTION = "v3electionpb.Election/";

  private GrpcClient.Call queue;

  @BeforeEach
  void watchTheQueue() throws Exception {
    queue = watch(watching("q/", "q0"));
    assertTrue(queue.next(WatchResponse.parser()).getCreated());
  }

  @Test
  void aLockGoesToItsWaitersInTheirOrder() throws Exception {
    ByteString first = lock(grant(60)).answer(LockResponse.parser()).getKey();
    long lease = grant(60);
    GrpcClient.Call second = lock(lease);
    GrpcClient.Call third = lock(0);
    call("v3lockpb.Lock/Unlock", UnlockRequest.newBuilder().setKey(first))
        .answer(HeaderResponse.parser());
    assertEquals(
        "q/" + Long.toHexString(lease),
        second.answer(LockResponse.parser()).getKey().toStringUtf8());
    assertEquals(2, get(range("q/", "q0")).size());
    assertTrue(third.received().isEmpty());

    revoke(lease);
    third.answer(LockResponse.parser());
  }

  @Test
  void aWaiterWhoseLeaseEndsFailsAndDoesNotFreeTheNext() throws Exception {
    lock(grant(60)).answer(LockResponse.parser());
    long lease = grant(60);
    GrpcClient.Call second = lock(lease);
    GrpcClient.Call third = lock(grant(60));
    revoke(lease);
    assertEquals("2 mutex: session is expired", second.status());
    assertEquals(2, get(range("q/", "q0")).size());
    assertTrue(third.received().isEmpty());
    assertEquals(
        "5 etcdserver: requested lease not found",
        call("v3lockpb.Lock/Lock", joining(lease)).status());
  }

  @Test
  void aWaiterThatGivesUpLeavesTheQueueUnlessItHasAskedAgain() throws Exception {
    long holder = grant(60);
    lock(holder).answer(LockResponse.parser());
    lock(grant(60)).stream().close().sync();
    assertEquals(KeyEvent.Type.DELETE, queue.next(WatchResponse.parser()).getEvents(0).getType());

    long lease = grant(60);
    GrpcClient.Call earlier = lock(lease);
    GrpcClient.Call again = lock(lease);
    earlier.stream().close().sync();
    revoke(holder);
    again.answer(LockResponse.parser());
    assertEquals(List.of("q/" + Long.toHexString(lease) + "="), get(range("q/", "q0")));
  }

  @Test
  void anObserverFollowsTheLeadersAndTheirValues() throws Exception {
    LeaderRequest.Builder name = LeaderRequest.newBuilder().setName(copyFromUtf8("q"));
    assertEquals("2 election: no leader", call(ELECTION + "Leader", name).status());
    GrpcClient.Call observer = call(ELECTION + "Observe", name);
    LeaderKey first = campaign("one").answer(CampaignResponse.parser()).getLeader();
    assertEquals("one", value(observer));
    GrpcClient.Call second = campaign("two");

    ProclaimRequest.Builder news =
        ProclaimRequest.newBuilder().setLeader(first).setValue(copyFromUtf8("news"));
    call(ELECTION + "Proclaim", news).answer(HeaderResponse.parser());
    assertEquals("news", value(observer));
    assertEquals(
        first.getLease(),
        call(ELECTION + "Leader", name).answer(LeaderResponse.parser()).getKv().getLease());

    call(ELECTION + "Resign", news).answer(HeaderResponse.parser());
    second.answer(CampaignResponse.parser());
    assertEquals("two", value(observer));
    assertEquals("2 election: not leader", call(ELECTION + "Proclaim", news).status());
  }

  /** Returns when the key is in the queue. */
  private GrpcClient.Call lock(long lease) throws Exception {
    GrpcClient.Call call = call("v3lockpb.Lock/Lock", joining(lease));
    assertEquals(KeyEvent.Type.PUT, queue.next(WatchResponse.parser()).getEvents(0).getType());
    return call;
  }

  private GrpcClient.Call campaign(String value) throws Exception {
    return call(ELECTION + "Campaign", joining(grant(60)).setValue(copyFromUtf8(value)));
  }

  private void revoke(long lease) throws Exception {
    call("Lease/LeaseRevoke", LeaseRequest.newBuilder().setID(lease))
        .answer(HeaderResponse.parser());
  }

  private static QueueRequest.Builder joining(long lease) {
    return QueueRequest.newBuilder().setName(copyFromUtf8("q")).setLease(lease);
  }

  private static String value(GrpcClient.Call observer) throws Exception {
    return observer.next(LeaderResponse.parser()).getKv().getValue().toStringUtf8();
  }
}
