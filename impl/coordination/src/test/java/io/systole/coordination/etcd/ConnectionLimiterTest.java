package io.systole.coordination.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.coordination.wire.EtcdWire.WatchRequest;
import io.systole.coordination.wire.EtcdWire.WatchResponse;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The limits of the port, made small. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ConnectionLimiterTest extends WithGrpc {
  /** On a busy machine, a client that reads can stall for longer than the usual short patience. */
  private static final EtcdServerLimits SMALL =
      new EtcdServerLimits(
          40, 8, 8 << 20, 256 << 10, Duration.ofMinutes(10), Duration.ofSeconds(20));

  private final List<Socket> sockets = new ArrayList<>();

  @Override
  Optional<Logins> logins() {
    return Optional.of(new TestAccounts().logins());
  }

  @Override
  EtcdServerLimits limits() {
    return SMALL;
  }

  @AfterEach
  void closeSockets() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  @Test
  void aStrangerIsRefusedBeforeItsBodyWhichIsNotKept() throws Exception {
    for (int i = 0; i < 10; i++) {
      Socket socket = send(node, post("kv/put", "", 3_000_000) + "x".repeat(2_900_000));
      assertEquals("HTTP/1.1 400", status(socket));
    }
    assertEquals("HTTP/1.1 400", status(send(node, post("auth/authenticate", "", 40_000))));
    assertEquals(
        "3 etcdserver: request is too large", authenticate("root", "x".repeat(20_000)).status());
    assertEquals(0, metric("dropped_connections_total"));
    assertTrue(metric("budget_used_bytes") < 100_000);
  }

  @Test
  void strangersThatFillThePortDisplaceOnlyEachOther() throws Exception {
    logIn("root");
    GrpcClient.Call watch = watch(watching("k", ""));
    watch.next(WatchResponse.parser());
    for (int i = 0; i < 100; i++) {
      send(node, i % 2 == 0 ? "" : post("auth/authenticate", "", 30_000) + "x".repeat(29_000));
    }
    assertClosed(sockets.getFirst());
    assertClosed(sockets.get(1));

    put("k", "x".repeat(1 << 20));
    assertEquals(1, watch.next(WatchResponse.parser()).getEventsCount());
    try (JsonClient late = new JsonClient(node.address())) {
      assertEquals(
          200, late.post("/v3/kv/range", "{'key':'aw=='}", "Authorization", token).statusCode());
    }
    assertTrue(metric("connections") <= SMALL.connections());
  }

  @Test
  void theUserWhoFillsTheBudgetWithRequestsLosesConnections() throws Exception {
    logIn("patroni");
    String body = "{\"key\":\"L3NlcnZpY2Uv\",\"value\":\"" + "AAAA".repeat(100_000) + "\"}";
    Socket slow = send(node, post("kv/put", token, body.length()) + body.substring(0, 300_000));
    logIn("other");
    for (int i = 0; i < 12; i++) {
      send(node, post("kv/put", token, 3_000_000) + "x".repeat(2_000_000));
    }
    assertClosed(sockets.get(1));
    assertTrue(metric("budget_used_bytes") <= SMALL.bytes());

    slow.getOutputStream().write(body.substring(300_000).getBytes(StandardCharsets.US_ASCII));
    assertEquals("HTTP/1.1 200", status(slow));
  }

  @Test
  void aChangeForManyWatchersWaitsForRoomAndReachesAll() throws Exception {
    logIn("root");
    List<GrpcClient.Call> watches =
        Stream.generate(() -> watch(watching("k", ""))).limit(30).toList();
    for (GrpcClient.Call watch : watches) {
      watch.next(WatchResponse.parser());
    }
    put("k", "x".repeat(500_000));
    for (GrpcClient.Call watch : watches) {
      assertEquals(1, watch.next(WatchResponse.parser()).getEventsCount());
    }
    assertEquals(0, metric("dropped_connections_total"));
  }

  @Test
  @Tag("slow")
  void unreadAnswersMakeRoomForAClientThatReads() throws Exception {
    logIn("root");
    put("k", "x".repeat(1 << 20));
    try (GrpcClient deaf = new GrpcClient(node.address())) {
      for (int i = 0; i < 30; i++) {
        GrpcClient.Call call = deaf.open("KV/Range", token);
        call.stream().config().setAutoRead(false);
        call.send(range("k", "")).end();
      }
      assertEquals(1, get(range("k", "")).size());
      assertTrue(deaf.awaitClose());
    }
    assertEquals(1, get(range("k", "")).size());
  }

  @Test
  @Tag("slow")
  void unfinishedRequestsAndUnreadAnswersHaveATimeLimit() throws Exception {
    Duration second = Duration.ofSeconds(1);
    EtcdServerLimits hasty = new EtcdServerLimits(40, 8, 8 << 20, 256 << 10, second, second);
    try (EtcdNode open = new EtcdNode(Optional.empty(), hasty);
        GrpcClient unfinished = new GrpcClient(open.address());
        GrpcClient deaf = new GrpcClient(open.address())) {
      send(open, "");
      send(open, "POST /v3/kv/put HTTP/1.1\r\nHost");
      send(open, post("kv/put", "", 10) + "{");
      unfinished.open("Watch/Watch", "").write(new byte[] {0, 0, 0, 0, 9, 1});
      deaf.open("KV/Put", "").send(putting("k", "x".repeat(500_000))).end();
      GrpcClient.Call unread = deaf.open("Watch/Watch", "");
      unread.stream().config().setAutoRead(false);
      unread.send(
          WatchRequest.newBuilder().setCreateRequest(watching("k", "").setStartRevision(1)));

      for (Socket socket : sockets) {
        assertClosed(socket);
      }
      assertTrue(unfinished.awaitClose());
      assertTrue(deaf.awaitClose());
    }
  }

  @Test
  void callsThatHaveEndedHoldNothing() throws Exception {
    logIn("root");
    put("k", "x".repeat(300_000));
    assertEquals(1, get(range("k", "")).size());
    GrpcClient.Call watch = watch(watching("k", "").setStartRevision(1));
    watch.next(WatchResponse.parser());
    watch.stream().close().sync();
    client.open("KV/Put", token).write(new byte[] {0, 0, 0, 1, 0, 7}).stream().close().sync();
    assertTrue(client.open("KV/Nothing", token).status().startsWith("12 "));
    put("k", "");
    assertEquals(
        EtcdServerLimits.CALL_BYTES, metric("budget_used_bytes"), "the call for the metrics");
  }

  private long metric(String name) throws Exception {
    String start = "systole_store_port_" + name + " ";
    try (JsonClient json = new JsonClient(node.address())) {
      String line =
          json.get("/metrics")
              .body()
              .lines()
              .filter(one -> one.startsWith(start))
              .findFirst()
              .orElseThrow();
      return Long.parseLong(line.substring(start.length()));
    }
  }

  private static String post(String path, String token, int length) {
    return "POST /v3/%s HTTP/1.1\r\nAuthorization: %s\r\nContent-Length: %d\r\n\r\n"
        .formatted(path, token, length);
  }

  private Socket send(EtcdNode to, String text) throws IOException {
    Socket socket = new Socket(to.address().getAddress(), to.address().getPort());
    sockets.add(socket);
    socket.setSoTimeout((int) EtcdNode.PATIENCE.toMillis());
    try {
      socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
    } catch (SocketException e) {
      assertClosed(socket);
    }
    return socket;
  }

  private static String status(Socket socket) throws IOException {
    return new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII);
  }

  /** A socket that is closed with unread bytes sends a reset. */
  private static void assertClosed(Socket socket) throws IOException {
    try {
      assertEquals(-1, socket.getInputStream().read());
    } catch (SocketException e) {
      assertEquals("Connection reset", e.getMessage());
    }
  }
}
