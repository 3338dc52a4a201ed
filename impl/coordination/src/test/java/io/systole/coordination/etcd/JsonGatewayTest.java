package io.systole.coordination.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.util.JsonFormat;
import io.systole.coordination.wire.EtcdWire.KeyEvent;
import io.systole.coordination.wire.EtcdWire.RangeResponse;
import io.systole.coordination.wire.EtcdWire.WatchResponse;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The gateway as Patroni uses it. In base64 "k" is "aw==", and "v" is "dg==". */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class JsonGatewayTest {
  private static final String KEY = "{'key':'aw=='}";

  private EtcdNode node;
  private JsonClient json;

  @BeforeEach
  void start() throws IOException {
    node = new EtcdNode(Optional.empty());
    json = new JsonClient(node.address());
  }

  @AfterEach
  void stop() {
    json.close();
    node.close();
  }

  @Test
  void aLeaderTakesItsKeyRenewsItAndLosesIt() throws Exception {
    assertAnswer(200, "'etcdcluster':'3.5.0'}", json.get("/version"));
    assertAnswer(200, "'ID':'7','TTL':'30'}", json.post("/v3/lease/grant", "{'TTL':30,'ID':7}"));
    Iterator<String> watch = json.stream("/v3/watch", "{'create_request':" + KEY + "}");
    assertEnd("'created':true}}", watch.next());
    String take =
        "{'compare':[{'key':'aw==','target':'CREATE','create_revision':0}],'newer_field':1,"
            + "'success':[{'request_put':{'key':'aw==','value':'dg==','lease':'7'}}]}";
    assertTrue(json.post("/v3/kv/txn", take).body().contains("\"succeeded\":true"));
    assertAnswer(200, "'revision':'2','raft_term':'1'}}", json.post("/v3beta/kv/txn", take));
    String pair =
        "{'key':'aw==','create_revision':'2','mod_revision':'2','version':'1','value':'dg==',"
            + "'lease':'7'}";
    assertAnswer(200, "'kvs':[" + pair + "],'count':'1'}", json.post("/v3/kv/range", KEY));
    assertEnd("'events':[{'kv':" + pair + "}]}}", watch.next());
    assertAnswer(200, "'ID':'7','TTL':'30'}}\n", json.post("/v3/lease/keepalive", "{'ID':7}"));
    node.pass(Duration.ofSeconds(31));
    assertEnd("[{'type':'DELETE','kv':{'key':'aw==','mod_revision':'3'}}]}}", watch.next());
    assertAnswer(
        404,
        "'message':'etcdserver: requested lease not found','code':5}",
        json.post("/v3/kv/lease/revoke", "{'ID':7}"));
  }

  @Test
  void withoutQuorumRequestsAndTheHealthCheckFail() throws Exception {
    assertAnswer(200, "{'health':'true'}", json.get("/health"));
    assertAnswer(200, "ok\n", json.get("/readyz"));
    assertTrue(json.get("/metrics").body().contains("\netcd_server_has_leader 1\n"));
    node.setQuorum(false);
    assertAnswer(503, "failed\n", json.get("/readyz"));
    assertAnswer(200, "ok\n", json.get("/livez"));
    assertAnswer(200, "{'health':'true'}", json.get("/health?serializable=true"));
    assertTrue(json.get("/metrics").body().contains("\netcd_server_has_leader 0\n"));
    assertAnswer(
        503,
        "no leader','code':14}",
        json.post("/v3/kv/range", KEY, "Grpc-Metadata-Hasleader", "true"));
    assertAnswer(503, "{'health':'false'}", json.get("/health"));
    assertAnswer(503, "request timed out','code':14}", json.post("/v3/kv/range", KEY));
    assertAnswer(
        503,
        "{'error':{'grpc_code':14,'http_code':503,'message':'etcdserver: request timed out'}}\n",
        json.post("/v3/lease/keepalive", "{'ID':7}"));
  }

  @Test
  void wrongRequestsAreRefusedAndChangeNothing() throws Exception {
    String deep = "{'success':[{'request_txn':".repeat(5000) + "{}" + "}]}".repeat(5000);
    for (String body : List.of("{'success':", "[]", "{'success':7}", deep)) {
      assertAnswer(400, "request is malformed','code':3}", json.post("/v3/kv/txn", body));
    }
    assertAnswer(400, "key is not provided','code':3}", json.post("/v3/kv/put", ""));
    assertAnswer(404, "'code':12}", json.post("/v3/cluster/member/add", "{}"));
    assertAnswer(404, "'code':12}", json.get("/v3/kv/put"));
    assertAnswer(400, "is not enabled','code':9}", json.post("/v3/auth/authenticate", "{}"));
    assertEquals(1, node.committed().revision());
  }

  @Test
  void aLongAnswerIsOneObjectAlthoughItIsSentInParts() throws Exception {
    for (String key : List.of("YQ==", "Yg==", "Yw==", "ZA==", "ZQ==")) {
      json.post("/v3/kv/put", "{'key':'" + key + "','value':'" + "AAAA".repeat(15_000) + "'}");
    }
    String all = "{'key':'YQ==','range_end':'AA==','start_revision':1}";
    RangeResponse.Builder list = RangeResponse.newBuilder();
    JsonFormat.parser().merge(json.post("/v3/kv/range", all).body(), list);
    assertEquals(List.copyOf(node.committed().keys().values()), list.getKvsList());
    assertEquals(5, list.getCount());

    Iterator<String> watch = json.stream("/v3/watch", "{'create_request':" + all + "}");
    assertEnd("'created':true}}", watch.next());
    WatchResponse.Builder changes = WatchResponse.newBuilder();
    JsonFormat.parser().merge(watch.next().replaceAll("^\\{\"result\":(.*)}$", "$1"), changes);
    assertEquals(list.getKvsList(), changes.getEventsList().stream().map(KeyEvent::getKv).toList());
  }

  @Test
  void aWebPageIsRefused() throws Exception {
    assertAnswer(403, "'code':7}", json.post("/v3/kv/put", KEY, "Origin", "http://localhost"));
    assertEquals(1, node.committed().revision());
  }

  private static void assertAnswer(int status, String end, HttpResponse<String> answer) {
    assertEquals(status, answer.statusCode(), answer::body);
    assertEnd(end, answer.body());
  }

  private static void assertEnd(String end, String json) {
    assertTrue(json.replace('"', '\'').endsWith(end), json);
  }
}
