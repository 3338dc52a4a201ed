package io.systole.daemons.fencer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.net.InetAddresses;
import io.systole.daemons.runtime.DatagramTransport;
import io.systole.daemons.runtime.ManualNode;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import io.systole.protocol.evidence.EvidenceEvent;
import io.systole.testing.roles.NodeSettings;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A sender and a receiver on two links. */
final class HeartbeatsTest {

  private static final NodeName RECEIVER = new NodeName("n1");
  private static final NodeName SENDER = new NodeName("n2");

  private final Map<InetSocketAddress, Heartbeats> connected = new HashMap<>();
  private final List<EvidenceEvent> events = new ArrayList<>();

  @Test
  void aNodeIsSilentOnlyWhenAllItsLinksAre(@TempDir Path folder) throws Exception {
    ManualNode node = new ManualNode(folder, NodeSettings.engine(2));
    Heartbeats receiver = heartbeats(node, "10.0.0.1", "10.1.0.1");
    Heartbeats sender = heartbeats(node, "10.0.0.2", "10.1.0.2");
    // Both share one node, which takes no announcement under its own name.
    sender.announced(new NodeName("peer"), receiver.announcement());
    receiver.announced(SENDER, sender.announcement());
    connected.put(address("10.0.0.1"), receiver);
    connected.put(address("10.1.0.1"), receiver);
    node.driver().pass(Duration.ofSeconds(1));

    connected.remove(address("10.0.0.1"));
    node.driver().pass(Duration.ofSeconds(1));
    assertEquals(List.of(new EvidenceEvent.HeartbeatArrived(SENDER)), events);

    connected.clear();
    node.driver().pass(Duration.ofSeconds(1));
    assertEquals(new EvidenceEvent.SilenceNoticed(SENDER), events.getLast());
  }

  private Heartbeats heartbeats(ManualNode node, String first, String second) {
    ImmutableSortedSet<NodeName> both = ImmutableSortedSet.of(RECEIVER, SENDER);
    return new Heartbeats(
        node,
        List.of(new Link(address(first), connected), new Link(address(second), connected)),
        new View(new ViewId(1, RECEIVER), both, both, 2, true),
        new CorosyncTimeoutOverride(node.loop(), (_, done, _) -> done.run()),
        events::add);
  }

  private static InetSocketAddress address(String host) {
    return new InetSocketAddress(InetAddresses.forString(host), 5404);
  }

  private record Link(InetSocketAddress address, Map<InetSocketAddress, Heartbeats> connected)
      implements DatagramTransport {
    @Override
    public void send(InetSocketAddress to, byte[] message) {
      if (connected.containsKey(to)) {
        connected.get(to).received(message);
      }
    }

    @Override
    public void close() {
      connected.remove(address);
    }
  }
}
