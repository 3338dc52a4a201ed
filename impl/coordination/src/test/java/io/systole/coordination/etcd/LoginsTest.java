package io.systole.coordination.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableMap;
import io.systole.coordination.wire.EtcdWire.CompactRequest;
import io.systole.coordination.wire.EtcdWire.Compare;
import io.systole.coordination.wire.EtcdWire.HeaderResponse;
import io.systole.coordination.wire.EtcdWire.LeaseRequest;
import io.systole.coordination.wire.EtcdWire.LeaseResponse;
import io.systole.coordination.wire.EtcdWire.LeasesResponse;
import io.systole.coordination.wire.EtcdWire.LoginRequest;
import io.systole.coordination.wire.EtcdWire.LoginResponse;
import io.systole.coordination.wire.EtcdWire.MembersResponse;
import io.systole.coordination.wire.EtcdWire.NoFields;
import io.systole.coordination.wire.EtcdWire.RequestOp;
import io.systole.coordination.wire.EtcdWire.TxnRequest;
import io.systole.coordination.wire.EtcdWire.WatchResponse;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LoginsTest extends WithGrpc {
  private static final String DENIED = "7 etcdserver: permission denied";

  @Override
  Optional<Logins> logins() {
    return Optional.of(
        new Logins(
            ImmutableMap.of("root", "", "patroni", "/service/", "other", "/other/"),
            (user, password) -> password.equals("secret of " + user)));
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
  void aUserHasOnlyTheKeysOfItsPrefix() throws Exception {
    logIn("root");
    put("/service0", "hidden");
    logIn("patroni");
    put("/service/leader", "n1");
    assertEquals(List.of("/service/leader=n1"), get(range("/service/", "/service0")));
    assertEquals(DENIED, call("KV/Put", putting("/service", "v")).status());
    assertEquals(DENIED, call("KV/Range", range("/service/", "/service1")).status());
    assertEquals(DENIED, call("KV/Range", range("/service/", "\0")).status());
    assertEquals(DENIED, call("KV/Compact", CompactRequest.newBuilder().setRevision(2)).status());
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

  private int leases() throws Exception {
    return call("Lease/LeaseLeases", NoFields.newBuilder())
        .answer(LeasesResponse.parser())
        .getLeasesCount();
  }

  private void logIn(String user) throws Exception {
    token = authenticate(user, "secret of " + user).answer(LoginResponse.parser()).getToken();
  }

  private GrpcClient.Call authenticate(String user, String password) {
    return call("Auth/Authenticate", LoginRequest.newBuilder().setName(user).setPassword(password));
  }
}
