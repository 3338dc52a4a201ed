package io.systole.coordination.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.coordination.store.StoreException;
import io.systole.coordination.wire.EtcdWire.AuthStatusResponse;
import io.systole.coordination.wire.EtcdWire.CompactRequest;
import io.systole.coordination.wire.EtcdWire.Compare;
import io.systole.coordination.wire.EtcdWire.HeaderResponse;
import io.systole.coordination.wire.EtcdWire.LeaderRequest;
import io.systole.coordination.wire.EtcdWire.LeaseRequest;
import io.systole.coordination.wire.EtcdWire.LeaseResponse;
import io.systole.coordination.wire.EtcdWire.LeasesResponse;
import io.systole.coordination.wire.EtcdWire.LoginRequest;
import io.systole.coordination.wire.EtcdWire.MembersResponse;
import io.systole.coordination.wire.EtcdWire.NoFields;
import io.systole.coordination.wire.EtcdWire.RequestOp;
import io.systole.coordination.wire.EtcdWire.TxnRequest;
import io.systole.coordination.wire.EtcdWire.WatchResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LoginsTest extends WithGrpc {
  private static final String DENIED = "7 etcdserver: permission denied";

  @Override
  Optional<Logins> logins() {
    return Optional.of(new TestAccounts().logins());
  }

  @Test
  void withoutAValidTokenOnlyTheMembersAreShown() throws Exception {
    assertEquals("3 etcdserver: user name is empty", call("KV/Range", range("k", "")).status());
    assertEquals("3 etcdserver: user name is empty", watch(watching("k", "")).status());
    token = "invented";
    assertEquals("16 etcdserver: invalid auth token", call("KV/Put", putting("k", "v")).status());
    assertEquals(
        1,
        call("Cluster/MemberList", NoFields.newBuilder())
            .answer(MembersResponse.parser())
            .getMembersCount());
  }

  @Test
  void aLoginNeedsThePasswordAndAConfiguredUser() throws Exception {
    String refused = "3 etcdserver: authentication failed, invalid user ID or password";
    assertEquals(refused, authenticate("root", "secret of patroni").status());
    assertEquals(refused, authenticate("stranger", "secret of stranger").status());
  }

  @Test
  void aUserCompactsOnlyTheKeysOfItsPrefix() throws Exception {
    logIn("root");
    put("/service/leader", "n1");
    put("/other/key", "old");
    put("/other/key", "new");
    logIn("patroni");
    CompactRequest.Builder compact = CompactRequest.newBuilder().setRevision(4);
    assertEquals(
        4, call("KV/Compact", compact).answer(HeaderResponse.parser()).getHeader().getRevision());
    assertEquals(
        "11 etcdserver: mvcc: required revision has been compacted",
        call("KV/Range", range("/service/leader", "").setRevision(3)).status());
    logIn("root");
    assertEquals(List.of("/other/key=old"), get(range("/other/key", "").setRevision(3)));
  }

  @Test
  void aUserHasOnlyTheKeysOfItsPrefix() throws Exception {
    logIn("root");
    put("/service0", "hidden");
    logIn("patroni");
    put("/service/leader", "n1");
    assertEquals(List.of("/service/leader=n1"), get(range("/service/", "/service0")));
    assertEquals(DENIED, call("KV/Put", putting("/service", "v")).status());
    assertEquals(DENIED, call("KV/Range", range("/service/", "/service1")).status());
    assertEquals(DENIED, call("KV/Range", range("/service/", "\0")).status());
    TxnRequest.Builder guess =
        TxnRequest.newBuilder().addCompare(Compare.newBuilder().setKey(copyFromUtf8("/service0")));
    TxnRequest.Builder nested =
        TxnRequest.newBuilder().addFailure(RequestOp.newBuilder().setRequestTxn(guess));
    assertEquals(DENIED, call("KV/Txn", nested).status());
    assertEquals(
        "etcdserver: permission denied",
        watch(watching("/service/", "\0")).next(WatchResponse.parser()).getCancelReason());
  }

  @Test
  void aUserHasOnlyItsOwnLeases() throws Exception {
    logIn("patroni");
    LeaseRequest.Builder lease = LeaseRequest.newBuilder().setID(grant(60));
    logIn("other");
    String missing = "5 etcdserver: requested lease not found";
    assertEquals(missing, call("Lease/LeaseRevoke", lease).status());
    assertEquals(missing, call("KV/Put", putting("/other/k", "").setLease(lease.getID())).status());
    assertEquals(0, call("Lease/LeaseKeepAlive", lease).answer(LeaseResponse.parser()).getTTL());
    assertEquals(0, leases());
    logIn("root");
    assertEquals(1, leases());
    call("Lease/LeaseRevoke", lease).answer(HeaderResponse.parser());
    assertEquals(0, leases());
  }

  @Test
  void theGatewayTakesTheTokenFromItsHeader() throws Exception {
    logIn("patroni");
    try (JsonClient json = new JsonClient(node.address())) {
      // The keys are "/service/" and "k".
      String own = "{'key':'L3NlcnZpY2Uv'}";
      assertEquals(400, json.post("/v3/kv/put", own).statusCode());
      assertEquals(401, json.post("/v3/kv/put", own, "Authorization", "invented").statusCode());
      assertEquals(200, json.post("/v3/kv/put", own, "Authorization", token).statusCode());
      assertEquals(
          403, json.post("/v3/kv/put", "{'key':'aw=='}", "Authorization", token).statusCode());
    }
  }

  @Test
  void aTokenCountsOnEveryNodeWithTheAccountForHalfAnHour() throws Exception {
    logIn("patroni");
    TestAccounts other = new TestAccounts();
    assertEquals("patroni", other.logins().user(bearer(token)));
    other.now = other.now.plus(Duration.ofMinutes(29));
    assertEquals("patroni", other.logins().user(bearer(token)));
    other.now = other.now.plus(Duration.ofMinutes(1));
    assertThrows(StoreException.class, () -> other.logins().user(bearer(token)));
  }

  @Test
  void aTokenEndsWithThePasswordAndCannotBeAltered() throws Exception {
    logIn("patroni");
    TestAccounts changed = new TestAccounts();
    changed.salt = "new";
    assertThrows(StoreException.class, () -> changed.logins().user(bearer(token)));
    String asRoot = "cm9vdA" + token.substring(token.indexOf('.'));
    String later = token.replace(".1000000.", ".1000001.");
    for (String forged : List.of(asRoot, later, token + "A", "..", "%.1000000.")) {
      token = forged;
      assertEquals("16 etcdserver: invalid auth token", call("KV/Put", putting("k", "")).status());
    }
  }

  @Test
  void onlyAUserThatIsConfiguredSoLogsInByCertificate() throws Exception {
    Logins logins = new TestAccounts().logins();
    assertEquals("kube", logins.user(new Caller("", Optional.of("kube"), true, false)));
    assertThrows(
        StoreException.class, () -> logins.user(new Caller("", Optional.of("root"), true, false)));
    assertTrue(authenticate("kube", "secret of kube").status().startsWith("3 "));
  }

  @Test
  void aRepeatedLoginDoesNotWaitBehindGuesses() throws Exception {
    TestAccounts accounts = new TestAccounts();
    Logins logins = accounts.logins();
    LoginRequest right =
        LoginRequest.newBuilder().setName("root").setPassword("secret of root").build();
    String first = logins.token(right).get();
    try {
      LoginRequest guess = right.toBuilder().setPassword(TestAccounts.SLOW).build();
      long refused =
          Stream.generate(() -> logins.token(guess)).limit(50).filter(Future::isDone).count();
      assertTrue(refused > 0);
      assertEquals(first, logins.token(right).get(120, TimeUnit.SECONDS));
    } finally {
      accounts.slow.complete(true);
    }
  }

  @Test
  void maintenanceAndLocksKeepToTheRightsOfTheUser() throws Exception {
    logIn("patroni");
    assertTrue(
        call("Auth/AuthStatus", NoFields.newBuilder())
            .answer(AuthStatusResponse.parser())
            .getEnabled());
    for (String method :
        List.of("Maintenance/HashKV", "Maintenance/Defragment", "Maintenance/Snapshot")) {
      assertEquals(DENIED, call(method, NoFields.newBuilder()).status());
    }
    LeaderRequest.Builder foreign = LeaderRequest.newBuilder().setName(copyFromUtf8("/other"));
    for (String method : List.of("v3lockpb.Lock/Lock", "v3electionpb.Election/Observe")) {
      assertEquals(DENIED, call(method, foreign).status());
    }
  }

  @Test
  void aTimedLeaseBelongsToNoNode() throws Exception {
    logIn("patroni");
    long fenced = grant(60);
    logIn("other");
    long timed = grant(60);
    assertEquals("n1", node.committed().lease(fenced, "").orElseThrow().getNode());
    assertEquals("", node.committed().lease(timed, "").orElseThrow().getNode());
  }

  private static Caller bearer(String token) {
    return new Caller(token, Optional.empty(), true, false);
  }

  private int leases() throws Exception {
    return call("Lease/LeaseLeases", NoFields.newBuilder())
        .answer(LeasesResponse.parser())
        .getLeasesCount();
  }
}
