package io.systole.coordination.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.primitives.Bytes;
import com.google.common.primitives.Ints;
import com.google.protobuf.ByteString;
import io.systole.coordination.SnapshotFile;
import io.systole.coordination.store.Store;
import io.systole.coordination.wire.EtcdWire.AlarmRequest;
import io.systole.coordination.wire.EtcdWire.AlarmResponse;
import io.systole.coordination.wire.EtcdWire.CompactRequest;
import io.systole.coordination.wire.EtcdWire.Compare;
import io.systole.coordination.wire.EtcdWire.DeleteRequest;
import io.systole.coordination.wire.EtcdWire.DeleteResponse;
import io.systole.coordination.wire.EtcdWire.GrantRequest;
import io.systole.coordination.wire.EtcdWire.HashRequest;
import io.systole.coordination.wire.EtcdWire.HashResponse;
import io.systole.coordination.wire.EtcdWire.HeaderResponse;
import io.systole.coordination.wire.EtcdWire.LeaseRequest;
import io.systole.coordination.wire.EtcdWire.LeaseResponse;
import io.systole.coordination.wire.EtcdWire.MemberAlarm;
import io.systole.coordination.wire.EtcdWire.MembersResponse;
import io.systole.coordination.wire.EtcdWire.NoFields;
import io.systole.coordination.wire.EtcdWire.PutRequest;
import io.systole.coordination.wire.EtcdWire.PutResponse;
import io.systole.coordination.wire.EtcdWire.RangeRequest;
import io.systole.coordination.wire.EtcdWire.RangeResponse;
import io.systole.coordination.wire.EtcdWire.RequestOp;
import io.systole.coordination.wire.EtcdWire.SnapshotResponse;
import io.systole.coordination.wire.EtcdWire.StatusResponse;
import io.systole.coordination.wire.EtcdWire.TxnRequest;
import io.systole.coordination.wire.EtcdWire.TxnResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

/** Keys, leases and errors by gRPC. Clients compare the codes and the texts of errors. */
class EtcdServerTest extends WithGrpc {
  @Test
  void keysAreReadNowAndInThePastUntilTheyAreCompacted() throws Exception {
    long past = put("a", "1");
    put("b", "2");
    long now = put("a", "3");
    assertEquals(List.of("a=3", "b=2"), get(range("a", "\0")));
    assertEquals(List.of("a=3"), get(range("a", "b")));
    assertEquals(
        List.of("b=2"), get(range("a", "z").setSortTarget(RangeRequest.Target.MOD).setLimit(1)));
    assertEquals(List.of("a=1"), get(range("a", "z").setRevision(past)));
    call("KV/Compact", CompactRequest.newBuilder().setRevision(now))
        .answer(HeaderResponse.parser());
    assertEquals(
        "11 etcdserver: mvcc: required revision has been compacted",
        call("KV/Range", range("a", "").setRevision(now - 1)).status());
    assertEquals(
        "11 etcdserver: mvcc: required revision is a future revision",
        call("KV/Range", range("a", "").setRevision(now + 1)).status());
    DeleteRequest.Builder delete = DeleteRequest.newBuilder().setKey(copyFromUtf8("a"));
    assertEquals(1, call("KV/DeleteRange", delete).answer(DeleteResponse.parser()).getDeleted());
    assertEquals(List.of("b=2"), get(range("a", "z")));
  }

  @Test
  void manyAnswersAtOnceStayWhole() throws Exception {
    long _ = put("a", "1");
    for (int round = 0; round < 5; round++) {
      List<GrpcClient.Call> calls = new ArrayList<>();
      while (calls.size() < 900) {
        calls.add(client.open("KV/Range", token));
      }
      client.endAtOnce(calls, range("a", ""));
      for (GrpcClient.Call call : calls) {
        assertEquals(1, call.answer(RangeResponse.parser()).getKvsCount());
      }
    }
  }

  @Test
  void ofManyTransactionsThatCreateAKeyOneSucceeds() throws Exception {
    List<GrpcClient.Call> calls = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      calls.add(
          call(
              "KV/Txn",
              TxnRequest.newBuilder()
                  .addCompare(
                      Compare.newBuilder()
                          .setKey(copyFromUtf8("leader"))
                          .setTarget(Compare.Target.CREATE))
                  .addSuccess(RequestOp.newBuilder().setRequestPut(putting("leader", "c" + i)))));
    }
    List<String> winners = new ArrayList<>();
    for (int i = 0; i < calls.size(); i++) {
      if (calls.get(i).answer(TxnResponse.parser()).getSucceeded()) {
        winners.add("leader=c" + i);
      }
    }
    assertEquals(winners, get(range("leader", "")));
  }

  @Test
  void aTransactionThatFailsHalfWayChangesNothing() throws Exception {
    TxnRequest.Builder both =
        TxnRequest.newBuilder()
            .addSuccess(RequestOp.newBuilder().setRequestPut(putting("a", "1")))
            .addSuccess(RequestOp.newBuilder().setRequestPut(putting("b", "2").setLease(7)));
    assertEquals("5 etcdserver: requested lease not found", call("KV/Txn", both).status());
    assertEquals(List.of(), get(range("a", "z")));
  }

  @Test
  void theLimitsOfRequestsAndOfTheStoreHold() throws Exception {
    TxnRequest.Builder reads = TxnRequest.newBuilder();
    for (int i = 0; i < 128; i++) {
      reads.addSuccess(RequestOp.newBuilder().setRequestRange(range("a", "")));
    }
    assertEquals(128, call("KV/Txn", reads).answer(TxnResponse.parser()).getResponsesCount());
    assertEquals(
        "3 etcdserver: too many operations in txn request",
        call("KV/Txn", reads.addSuccess(reads.getSuccess(0))).status());
    assertEquals(
        "3 etcdserver: request is too large",
        call("KV/Put", putting("a", "x".repeat(1536 << 10))).status());
    String large = "x".repeat(1500 << 10);
    put("a", large);
    assertEquals(
        "8 etcdserver: mvcc: database space exceeded",
        call("KV/Put", putting("b", large)).status());
    assertTrue(get(range("a", "z")).equals(List.of("a=" + large)));
  }

  @Test
  void aMessageMayArriveInPieces() throws Exception {
    GrpcClient.Call call = client.open("KV/Put", "");
    for (byte one : GrpcClient.framed(putting("k", "v"))) {
      call.write(new byte[] {one});
    }
    call.end().answer(PutResponse.parser());
    assertEquals(List.of("k=v"), get(range("k", "")));
  }

  @Test
  void aRequestMayBeCompressedButNotBeyondTheLimit() throws Exception {
    sendZipped(putting("k", "v")).answer(PutResponse.parser());
    assertEquals(List.of("k=v"), get(range("k", "")));
    assertEquals(
        "3 etcdserver: request is too large",
        sendZipped(putting("k", "x".repeat(9 << 20))).status());
    assertTrue(client.open("KV/Put", "", "grpc-encoding", "snappy").status().startsWith("12 "));
  }

  private GrpcClient.Call sendZipped(PutRequest.Builder request) throws IOException {
    ByteArrayOutputStream zipped = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(zipped)) {
      request.build().writeTo(out);
    }
    return client
        .open("KV/Put", "", "grpc-encoding", "gzip")
        .write(Bytes.concat(new byte[] {1}, Ints.toByteArray(zipped.size()), zipped.toByteArray()))
        .end();
  }

  @Test
  void theAlarmFollowsTheSizeOfTheStore() throws Exception {
    put("a", "x".repeat(1000 << 10));
    assertEquals(List.of(), alarms());
    put("b", "x".repeat(1000 << 10));
    assertEquals(List.of(MemberAlarm.Type.NOSPACE), alarms());
    put("b", "");
    assertEquals(List.of(), alarms());
  }

  private List<MemberAlarm.Type> alarms() throws Exception {
    return call("Maintenance/Alarm", AlarmRequest.newBuilder())
        .answer(AlarmResponse.parser())
        .getAlarmsList()
        .stream()
        .map(MemberAlarm::getAlarm)
        .toList();
  }

  @Test
  void theHashDependsOnTheKeysAtItsRevision() throws Exception {
    long first = put("k", "1");
    int then = hash(0);
    put("k", "2");
    assertNotEquals(then, hash(0));
    assertEquals(then, hash(first));
  }

  private int hash(long revision) throws Exception {
    return call("Maintenance/HashKV", HashRequest.newBuilder().setRevision(revision))
        .answer(HashResponse.parser())
        .getHash();
  }

  @Test
  void aSnapshotHasTheStoreOfItsStartWhileWritesGoOn() throws Exception {
    for (String key : List.of("a", "b", "c")) {
      put(key, key.repeat(600_000));
    }
    Store before = node.committed();
    GrpcClient.Call call = call("Maintenance/Snapshot", NoFields.newBuilder());
    ByteString file = call.next(SnapshotResponse.parser()).getBlob();
    put("c", "later");
    while (file.size() % 512 != 32 || file.size() < 1_800_000) {
      file = file.concat(call.next(SnapshotResponse.parser()).getBlob());
    }
    assertEquals("0", call.status());
    Store saved = SnapshotFile.read(file.newInput());
    assertEquals(before.revision(), saved.revision());
    assertTrue(before.keys().equals(saved.keys()));
  }

  @Test
  void snapshotsThatHaveEndedGiveTheirPlaceBack() throws Exception {
    for (int i = 0; i <= SnapshotStream.MAX_STREAMS; i++) {
      call("Maintenance/Snapshot", NoFields.newBuilder()).answer(SnapshotResponse.parser());
    }
  }

  @Test
  void aBrokenCallFailsAndTheConnectionGoesOn() throws Exception {
    byte[] compressed = GrpcClient.framed(putting("k", "v"));
    compressed[0] = 1;
    byte[] cutOff = {0, 0, 0, 0, 9, 1};
    byte[] noMessage = {0, 0, 0, 0, 1, -1};
    for (byte[] broken : List.of(compressed, cutOff, noMessage)) {
      assertEquals(
          "3 etcdserver: request is malformed",
          client.open("KV/Put", "").write(broken).end().status());
    }
    assertEquals(
        "3 etcdserver: request is too large",
        client.open("KV/Put", "").write(new byte[] {0, -1, -1, -1, -1}).status());
    assertEquals("3 etcdserver: key is not provided", call("KV/Put", putting("", "v")).status());
    assertEquals(
        "12 etcdserver: method is not served", client.open("Cluster/MemberAdd", "").status());
    assertEquals(List.of(), get(range("k", "")));
  }

  @Test
  void withoutQuorumAllButSerializableReadsFailAtOnce() throws Exception {
    put("k", "v");
    node.setQuorum(false);
    String unavailable = "14 etcdserver: request timed out";
    assertEquals(unavailable, call("KV/Put", putting("k", "w")).status());
    assertEquals(unavailable, call("KV/Range", range("k", "")).status());
    assertEquals(List.of("k=v"), get(range("k", "").setSerializable(true)));
    assertEquals(unavailable, watch(watching("k", "")).status());
    node.setQuorum(true);
    assertEquals(List.of("k=v"), get(range("k", "")));
  }

  @Test
  void aLeaseEndsWithItsKeysAfterItsWholeTimeSinceTheLastRenewal() throws Exception {
    LeaseRequest.Builder lease = LeaseRequest.newBuilder().setID(grant(10)).setKeys(true);
    put(putting("k", "v").setLease(lease.getID()));
    GrpcClient.Call renewals = client.open("Lease/LeaseKeepAlive", "");
    node.pass(Duration.ofSeconds(7));
    LeaseResponse left = call("Lease/LeaseTimeToLive", lease).answer(LeaseResponse.parser());
    assertEquals(3, left.getTTL());
    assertEquals(List.of(copyFromUtf8("k")), left.getKeysList());
    assertEquals(10, renewals.send(lease).next(LeaseResponse.parser()).getTTL());
    node.pass(Duration.ofSeconds(10));
    assertEquals(List.of("k=v"), get(range("k", "")));
    node.pass(Duration.ofMillis(1));
    assertEquals(List.of(), get(range("k", "")));
    assertEquals(0, renewals.send(lease).next(LeaseResponse.parser()).getTTL());
    assertEquals("0", renewals.end().status());
    assertEquals(-1, call("Lease/LeaseTimeToLive", lease).answer(LeaseResponse.parser()).getTTL());
  }

  @Test
  void theTimeOfALeaseBeginsAnewWithEachViewAndIsAtLeastTwoSeconds() throws Exception {
    put(putting("k", "v").setLease(grant(0)));
    node.pass(Duration.ofSeconds(2));
    node.setQuorum(false);
    node.pass(Duration.ofMinutes(1));
    node.setQuorum(true);
    node.pass(Duration.ofSeconds(2));
    assertEquals(List.of("k=v"), get(range("k", "")));
    node.pass(Duration.ofMillis(1));
    assertEquals(List.of(), get(range("k", "")));
  }

  @Test
  void aLeaseFromLoopbackBelongsToThisNodeAndItsIdIsTaken() throws Exception {
    long id = grant(10);
    assertEquals("n1", node.committed().lease(id, "").orElseThrow().getNode());
    assertEquals(
        "9 etcdserver: lease already exists",
        call("Lease/LeaseGrant", GrantRequest.newBuilder().setID(id)).status());
  }

  @Test
  void theLeaderOfTheStatusIsInTheMemberList() throws Exception {
    MembersResponse members =
        call("Cluster/MemberList", NoFields.newBuilder()).answer(MembersResponse.parser());
    StatusResponse status =
        call("Maintenance/Status", NoFields.newBuilder()).answer(StatusResponse.parser());
    assertEquals(List.of("http://n1:2379"), members.getMembers(0).getClientURLsList());
    assertEquals(members.getMembers(0).getID(), status.getLeader());
    assertEquals(status.getLeader(), status.getHeader().getMemberId());
  }
}
