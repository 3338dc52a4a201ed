package io.systole.daemons.fencer;

import com.google.common.collect.Sets;
import com.google.common.net.InetAddresses;
import io.systole.daemons.runtime.DatagramTransport;
import io.systole.daemons.runtime.EventLoop;
import io.systole.daemons.runtime.RoleContext;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.protocol.evidence.EvidenceEvent;
import io.systole.xml.Element;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Sends and receives the UDP heartbeats of one view. For each view, a node announces a new key and
 * its addresses through the engine, in a {@code <heartbeat-key>}. It signs its heartbeats with that
 * key, so they are as trustworthy as the engine's messages, and invalid in any other view. Only the
 * fencer's event loop may use this, except {@link #received}.
 */
final class Heartbeats {
  static final Duration INTERVAL = Duration.ofMillis(100);

  /**
   * How many heartbeats a peer may miss. Timer ticks are counted instead of time, so that a pause
   * of this process does not make peers look silent.
   */
  private static final int MAX_MISSED = 3;

  /**
   * For how many heartbeat intervals this node repeats the news of a successful fencing. The engine
   * cannot carry that news, because the engine stalls while a node is lost.
   */
  private static final int FENCING_REPEATS = 50;

  private static final int FIRST_HEARTBEAT_TICKS = 100;

  /** After this many intervals of silence, a peer's heartbeats are reported as missing. */
  private static final int REPORTED_TICKS = 20;

  // A heartbeat can carry a fenced node's name, or one of these prefixes and a request id. ASK
  // means "give slow nodes more time to join a new ring". GRANT is the reply "I have done so".
  private static final String ASK = "ask-patience ";
  private static final String GRANT = "grant-patience ";

  private final RoleContext context;
  private final List<DatagramTransport> sockets;
  private final View view;
  private final Consumer<EvidenceEvent> events;
  private final CorosyncTimeoutOverride patience;
  private final byte[] key;
  private final HeartbeatSigner own;
  private final Map<NodeName, Sender> senders = new ConcurrentSkipListMap<>();
  private final Map<NodeName, Long> lastTicks = new TreeMap<>();
  private final Map<NodeName, Long> fencedTicks = new TreeMap<>();
  private final EventLoop.Timer timer;
  private long ticks;
  private long requests;
  private boolean ended;

  private record Sender(List<InetSocketAddress> addresses, HeartbeatSigner seal) {}

  Heartbeats(
      RoleContext context,
      List<DatagramTransport> sockets,
      View view,
      CorosyncTimeoutOverride patience,
      Consumer<EvidenceEvent> events) {
    this.context = context;
    this.sockets = sockets;
    this.view = view;
    this.events = events;
    this.patience = patience;
    this.key = context.platform().secret(HeartbeatSigner.KEY_BYTES);
    this.own = new HeartbeatSigner(key);
    this.timer = context.loop().every(INTERVAL, "heartbeat", this::tick);
  }

  View view() {
    return view;
  }

  Element announcement() {
    Element.Builder announcement =
        Element.builder("heartbeat-key")
            .attribute("view", view.id().toString())
            .attribute("key", HexFormat.of().formatHex(key))
            .attribute("address", address(sockets.getFirst()))
            .attribute("port", port());
    sockets.stream()
        .skip(1)
        .forEach(socket -> announcement.child(Element.of("link", "address", address(socket))));
    return announcement.build();
  }

  private static String address(DatagramTransport socket) {
    return InetAddresses.toAddrString(socket.address().getAddress());
  }

  int port() {
    return sockets.getFirst().address().getPort();
  }

  void announced(NodeName node, Element announcement) {
    if (node.equals(context.node())
        || !announcement.attribute("view", "").equals(view.id().toString())) {
      return;
    }
    try {
      int port = Integer.parseInt(announcement.attribute("port", ""));
      List<InetSocketAddress> addresses =
          Stream.concat(Stream.of(announcement), announcement.children("link").stream())
              .map(link -> InetAddresses.forString(link.attribute("address", "")))
              .map(address -> new InetSocketAddress(address, port))
              .toList();
      byte[] secret = HexFormat.of().parseHex(announcement.attribute("key", ""));
      senders.put(node, new Sender(addresses, new HeartbeatSigner(secret)));
    } catch (IllegalArgumentException e) {
      context.log().warning(node + " announced invalid heartbeats: " + e.getMessage());
    }
  }

  /** Checks the signature on the socket's thread, so that forged messages never load the loop. */
  void received(byte[] message) {
    senders.forEach((node, sender) ->
        sender
            .seal()
            .open(message)
            .ifPresent(note -> context.loop().post("heartbeat", () -> arrived(node, note))));
  }

  /** Announces in the next heartbeats that this node has cut the power of {@code node}. */
  void fenced(NodeName node) {
    if (view.nodes().contains(node)) {
      fencedTicks.put(node, ticks);
    }
  }

  /** Asks all nodes to wait longer for slow nodes when Corosync forms the next ring. */
  void askForPatience() {
    requests++;
    patience.begin(() -> {});
    send(ASK + lastRequest());
  }

  private String lastRequest() {
    return requests + "@" + context.node();
  }

  /** An upper bound for the time since the node's last heartbeat, or since the view began. */
  Duration silenceOf(NodeName node) {
    return INTERVAL.multipliedBy(ticks - lastTicks.getOrDefault(node, 0L) + 1);
  }

  /** The peers that should be sending heartbeats, but from which none has arrived lately. */
  List<NodeName> missing() {
    return senders.keySet().stream()
        .filter(node -> ticks - lastTicks.getOrDefault(node, 0L) > REPORTED_TICKS)
        .toList();
  }

  void end() {
    ended = true;
    timer.cancel();
  }

  private void arrived(NodeName node, String note) {
    if (ended) {
      return;
    }
    fencedTicks.remove(node);
    Long last = lastTicks.put(node, ticks);
    if (last == null || ticks - last > MAX_MISSED) {
      events.accept(new EvidenceEvent.HeartbeatArrived(node));
    }
    if (note.startsWith(ASK)) {
      patience.begin(() -> send(GRANT + note.substring(ASK.length())));
    } else if (note.equals(GRANT + lastRequest())) {
      events.accept(new EvidenceEvent.PatienceGranted(node));
    } else if (NodeName.isValid(note)) {
      events.accept(new EvidenceEvent.FencingSucceeded(new NodeName(note), view.id()));
    }
  }

  private void tick() {
    ticks++;
    lastTicks.forEach((node, last) -> {
      if (ticks - last == MAX_MISSED + 1) {
        events.accept(new EvidenceEvent.SilenceNoticed(node));
      }
    });
    if (ticks == FIRST_HEARTBEAT_TICKS) {
      warnOfMissingHeartbeats();
    }
    fencedTicks.values().removeIf(since -> ticks - since > FENCING_REPEATS);
    if (fencedTicks.isEmpty()) {
      send("");
    }
    for (NodeName node : fencedTicks.keySet()) {
      send(node.value());
      events.accept(new EvidenceEvent.FencingSucceeded(node, view.id()));
    }
  }

  private void warnOfMissingHeartbeats() {
    Set<NodeName> missing = Sets.difference(senders.keySet(), lastTicks.keySet());
    if (!missing.isEmpty()) {
      context
          .log()
          .warning(
              "recovery on evidence has no heartbeats from "
                  + missing
                  + "; open UDP port "
                  + port()
                  + " to them");
    }
  }

  /** Sends a heartbeat over each network. The receiver accepts only the first copy. */
  private void send(String note) {
    byte[] heartbeat = own.seal(note);
    for (Sender peer : senders.values()) {
      for (int link = 0; link < Math.min(sockets.size(), peer.addresses().size()); link++) {
        sockets.get(link).send(peer.addresses().get(link), heartbeat);
      }
    }
  }
}
