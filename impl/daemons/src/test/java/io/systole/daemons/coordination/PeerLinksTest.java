package io.systole.daemons.coordination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.common.collect.ImmutableMap;
import io.systole.coordination.link.LinkAddress;
import io.systole.coordination.link.PeerLinks;
import io.systole.coordination.link.ReplicaTlsKey;
import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.kernel.NodeName;
import io.systole.node.access.SelfSignedCertificate;
import io.systole.testing.roles.Timeouts;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.KeyPair;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The port for other replicas admits only the keys that were announced. */
@Timeout(value = Timeouts.HANG_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class PeerLinksTest {
  private static final NodeName FIRST = new NodeName("n1");
  private static final NodeName SECOND = new NodeName("n2");
  private static final ReplicaMessage MESSAGE = ReplicaMessage.newBuilder().setStored(7).build();

  private final BlockingQueue<Map.Entry<NodeName, ReplicaMessage>> received =
      new LinkedBlockingQueue<>();
  private final List<AutoCloseable> open = new ArrayList<>();

  private record End(PeerLinks links, LinkAddress address) {}

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable one : open) {
      one.close();
    }
  }

  @Test
  void silentConnectionsAreDisplacedAndKeepNoReplicaOut() throws Exception {
    End first = end(FIRST);
    End second = end(SECOND);
    List<Socket> silent = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      silent.add(new Socket(InetAddress.getLoopbackAddress(), second.address.socket().getPort()));
    }
    open.addAll(silent);
    byte[] _ = silent.getFirst().getInputStream().readAllBytes();

    second.links.connect(ImmutableMap.of(FIRST, first.address));
    first.links.connect(ImmutableMap.of(SECOND, second.address));
    assertEquals(Map.entry(FIRST, MESSAGE), exchange(first, SECOND));
  }

  @Test
  void neitherEndTalksToAnotherKey() throws Exception {
    End first = end(FIRST);
    End second = end(SECOND);
    End falseFirst = end(FIRST);
    End falseSecond = end(SECOND);
    End misled = end(FIRST);
    List<String> ended = new CopyOnWriteArrayList<>();
    Logger log = Logger.getLogger(PeerLinks.class.getName());
    log.setLevel(Level.FINE);
    log.setFilter(line -> !ended.add(line.getMessage()));
    open.add(() -> log.setFilter(null));
    second.links.connect(ImmutableMap.of(FIRST, first.address));
    falseFirst.links.connect(ImmutableMap.of(SECOND, second.address));
    falseSecond.links.connect(ImmutableMap.of(FIRST, misled.address));
    misled.links.connect(
        ImmutableMap.of(
            SECOND, new LinkAddress(falseSecond.address.socket(), second.address.fingerprint())));
    first.links.connect(ImmutableMap.of(SECOND, second.address));

    // Both wrong connections have been tried.
    for (End target : List.of(second, falseSecond)) {
      String refusal = ":" + target.address.socket().getPort() + " is disconnected";
      Timeouts.until(ended::toString, lines -> lines.contains(refusal));
    }
    assertEquals(Map.entry(SECOND, MESSAGE), exchange(second, FIRST));
    for (int attempt = 0; attempt < 10; attempt++) {
      assertFalse(falseFirst.links.send(SECOND, MESSAGE));
      assertFalse(misled.links.send(SECOND, MESSAGE));
      assertFalse(falseSecond.links.send(FIRST, MESSAGE));
      var _ = received.poll(100, TimeUnit.MILLISECONDS);
    }
  }

  @Test
  void aMessageFromTheThreadOfTheLinksOvertakesNoEarlierOne() throws Exception {
    CompletableFuture<PeerLinks> answering = new CompletableFuture<>();
    ReplicaMessage later = ReplicaMessage.newBuilder().setStored(8).build();
    End first = end(FIRST);
    End second =
        end(
            SECOND,
            (sender, message) -> {
              var _ = answering.thenApplyAsync(links -> links.send(sender, message)).join();
              var _ = answering.join().send(sender, later);
            });
    answering.complete(second.links);
    second.links.connect(ImmutableMap.of(FIRST, first.address));
    first.links.connect(ImmutableMap.of(SECOND, second.address));

    assertEquals(Map.entry(SECOND, MESSAGE), exchange(first, SECOND));
    assertEquals(Map.entry(SECOND, later), received.take());
  }

  private Map.Entry<NodeName, ReplicaMessage> exchange(End from, NodeName to)
      throws InterruptedException {
    while (true) {
      boolean _ = from.links.send(to, MESSAGE);
      Map.Entry<NodeName, ReplicaMessage> arrived = received.poll(100, TimeUnit.MILLISECONDS);
      if (arrived != null) {
        return arrived;
      }
    }
  }

  private End end(NodeName name) throws Exception {
    return end(name, (sender, message) -> received.add(Map.entry(sender, message)));
  }

  private End end(NodeName name, BiConsumer<NodeName, ReplicaMessage> receiver) throws Exception {
    KeyPair pair = SelfSignedCertificate.keyPair();
    ReplicaTlsKey key =
        new ReplicaTlsKey(
            pair, SelfSignedCertificate.certificate(pair, "test", List.of("localhost")));
    PeerLinks links = new PeerLinks(name, key, receiver);
    open.add(links);
    return new End(links, links.listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)));
  }
}
