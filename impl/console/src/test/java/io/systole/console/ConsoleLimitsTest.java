package io.systole.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.console.http.ConsoleLimits;
import io.systole.console.http.HttpListener;
import io.systole.console.http.IncomingRequest;
import io.systole.console.http.Response;
import io.systole.console.http.ServerSentEventStream;
import io.systole.testing.WebClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The limits of connections. */
class ConsoleLimitsTest {

  private static final InetAddress HERE = InetAddress.getLoopbackAddress();

  private static HttpListener listen(Duration patience, Function<IncomingRequest, Response> handler)
      throws IOException {
    HttpListener listener =
        new HttpListener(new InetSocketAddress(HERE, 0), Optional.empty(), patience);
    listener.serve(handler);
    return listener;
  }

  private static WebClient client(HttpListener listener) {
    return WebClient.of("http://127.0.0.1:" + listener.port());
  }

  @Test
  void largeRequestsAreRefused() throws Exception {
    try (HttpListener listener =
        listen(Duration.ofMinutes(5), request -> Response.text("" + request.body().length()))) {
      WebClient client = client(listener);
      assertEquals(
          "" + ConsoleLimits.MAX_BODY_BYTES,
          client.post("/", "x".repeat(ConsoleLimits.MAX_BODY_BYTES)).body());
      assertEquals(
          413,
          client
              .with("Content-Length", "" + (ConsoleLimits.MAX_BODY_BYTES + 1))
              .post("/", "")
              .status());
      assertEquals(
          400, client.with("Long", "x".repeat(ConsoleLimits.MAX_HEADER_BYTES)).get("/").status());
      assertEquals(400, client.get("/" + "x".repeat(ConsoleLimits.MAX_LINE_BYTES)).status());
    }
  }

  @Test
  void anAddressHasLimitedConnections() throws Exception {
    try (HttpListener listener = listen(Duration.ofMinutes(5), _ -> Response.text("ok"))) {
      List<Socket> open = new ArrayList<>();
      for (int count = 0; count <= ConsoleLimits.MAX_CONNECTIONS_PER_ADDRESS; count++) {
        open.add(client(listener).connect());
      }
      assertEquals(-1, open.getLast().getInputStream().read());
      assertEquals(
          "ok", WebClient.read(client(listener).send(open.getFirst(), "GET", "/", "")).body());
      for (Socket socket : open) {
        socket.close();
      }
    }
  }

  @Test
  @Tag("slow")
  void slowClientsAreDisconnected() throws Exception {
    CountDownLatch ended = new CountDownLatch(1);
    ServerSentEventStream.Source endless =
        events -> {
          try {
            while (true) {
              events.send("filler", "x".repeat(100_000));
            }
          } finally {
            ended.countDown();
          }
        };
    try (HttpListener listener = listen(Duration.ofMillis(500), _ -> Response.events(endless));
        Socket silent = client(listener).connect();
        Socket unfinished = client(listener).with("Content-Length", "10").open("POST", "/", "x");
        Socket _ = client(listener).open("GET", "/", "")) {
      assertEquals(-1, silent.getInputStream().read());
      assertEquals(-1, unfinished.getInputStream().read());
      assertTrue(ended.await(5, TimeUnit.MINUTES));
    }
  }
}
