package io.systole.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class ServiceClientTest {

  private static final int PATIENCE_SECONDS = 120;

  /** The server that stands in for the service answers for one node, for none, and for another. */
  @Test
  void anotherNodesAnswerEndsTheOutage() throws Exception {
    AtomicReference<String> body = new AtomicReference<>("resource=web node=node1\n");
    CountDownLatch first = new CountDownLatch(1);
    CountDownLatch unnamed = new CountDownLatch(1);
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          byte[] answer = body.get().getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(200, answer.length);
          exchange.getResponseBody().write(answer);
          exchange.close();
          (answer.length > 1 ? first : unnamed).countDown();
        });
    server.start();
    try (ServiceClient client = new ServiceClient("http:/" + server.getAddress() + "/")) {
      client.start();
      assertTrue(first.await(PATIENCE_SECONDS, TimeUnit.SECONDS));
      var recovery = client.expectOutage("node1", System.nanoTime());
      body.set("?");
      assertTrue(unnamed.await(PATIENCE_SECONDS, TimeUnit.SECONDS));
      body.set("resource=web node=node2\n");
      assertEquals(Optional.of("node2"), recovery.get(PATIENCE_SECONDS, TimeUnit.SECONDS).node());
      assertTrue(client.measured(OutageMeter::outage).isPresent());
    } finally {
      server.stop(0);
    }
  }
}
