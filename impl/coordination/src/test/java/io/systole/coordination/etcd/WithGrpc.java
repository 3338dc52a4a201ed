package io.systole.coordination.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;

import com.google.protobuf.MessageLite;
import io.systole.coordination.wire.EtcdWire.GrantRequest;
import io.systole.coordination.wire.EtcdWire.LeaseResponse;
import io.systole.coordination.wire.EtcdWire.LoginRequest;
import io.systole.coordination.wire.EtcdWire.LoginResponse;
import io.systole.coordination.wire.EtcdWire.PutRequest;
import io.systole.coordination.wire.EtcdWire.PutResponse;
import io.systole.coordination.wire.EtcdWire.RangeRequest;
import io.systole.coordination.wire.EtcdWire.RangeResponse;
import io.systole.coordination.wire.EtcdWire.WatchCreate;
import io.systole.coordination.wire.EtcdWire.WatchRequest;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Gives each test a running server and a client of gRPC. */
abstract class WithGrpc {
  EtcdNode node;
  GrpcClient client;

  /** Each call sends it, unless it is empty. */
  String token = "";

  Optional<Logins> logins() {
    return Optional.empty();
  }

  EtcdServerLimits limits() {
    return EtcdServerLimits.USUAL;
  }

  @BeforeEach
  void startServer() throws IOException {
    node = new EtcdNode(logins(), limits());
    client = new GrpcClient(node.address());
  }

  @AfterEach
  void stopServer() {
    client.close();
    node.close();
  }

  GrpcClient.Call call(String method, MessageLite.Builder request) {
    return client.open(method, token).send(request).end();
  }

  void logIn(String user) throws Exception {
    token = authenticate(user, "secret of " + user).answer(LoginResponse.parser()).getToken();
  }

  GrpcClient.Call authenticate(String user, String password) {
    return call("Auth/Authenticate", LoginRequest.newBuilder().setName(user).setPassword(password));
  }

  /** Returns the revision. */
  long put(String key, String value) throws Exception {
    return put(putting(key, value));
  }

  long put(PutRequest.Builder request) throws Exception {
    return call("KV/Put", request).answer(PutResponse.parser()).getHeader().getRevision();
  }

  /** Each key as {@code key=value}. */
  List<String> get(RangeRequest.Builder request) throws Exception {
    return call("KV/Range", request).answer(RangeResponse.parser()).getKvsList().stream()
        .map(pair -> pair.getKey().toStringUtf8() + "=" + pair.getValue().toStringUtf8())
        .toList();
  }

  long grant(long seconds) throws Exception {
    return call("Lease/LeaseGrant", GrantRequest.newBuilder().setTTL(seconds))
        .answer(LeaseResponse.parser())
        .getID();
  }

  GrpcClient.Call watch(WatchCreate.Builder request) {
    return client
        .open("Watch/Watch", token)
        .send(WatchRequest.newBuilder().setCreateRequest(request));
  }

  static PutRequest.Builder putting(String key, String value) {
    return PutRequest.newBuilder().setKey(copyFromUtf8(key)).setValue(copyFromUtf8(value));
  }

  static RangeRequest.Builder range(String from, String end) {
    return RangeRequest.newBuilder().setKey(copyFromUtf8(from)).setRangeEnd(copyFromUtf8(end));
  }

  static WatchCreate.Builder watching(String from, String end) {
    return WatchCreate.newBuilder().setKey(copyFromUtf8(from)).setRangeEnd(copyFromUtf8(end));
  }
}
