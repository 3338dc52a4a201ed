package io.systole.daemons.coordination;

import com.google.common.base.Preconditions;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.net.InetAddresses;
import io.systole.cluster.EngineListener;
import io.systole.coordination.link.LinkAddress;
import io.systole.coordination.link.PeerLinks;
import io.systole.coordination.link.ReplicaTlsKey;
import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.daemons.runtime.EngineLink;
import io.systole.daemons.runtime.RoleContext;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.node.access.SelfSignedCertificate;
import io.systole.node.config.NodeConfiguration;
import io.systole.xml.Element;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Carries the messages of a replica of the store: over a direct connection, or through the engine
 * while there is none. The engine also carries each replica's address and key fingerprint. Only the
 * event loop may use this.
 */
final class ReplicaNetwork {
  /** The process group. An incompatible early release (commit ca69ddf) uses the name "store". */
  static final String GROUP = "replicas";

  /** A warning is shown if a peer has had no direct connection for this long. */
  private static final Duration DETOUR_LIMIT = Duration.ofSeconds(10);

  /** The protocol version. Replicas of another version might apply a command differently. */
  private static final String VERSION = "2";

  private static final String ADDRESS = "address";
  private static final String MESSAGES = "messages";
  private static final int MAX_BUNDLE_BYTES = 256 << 10;

  private final RoleContext context;
  private final int port;
  private final BiConsumer<NodeName, ReplicaMessage> receiver;
  private final Map<NodeName, LinkAddress> addresses = new TreeMap<>();

  /** For each peer without a direct connection, since when its messages come via the engine. */
  private final Map<NodeName, Long> detourSinceNanos = new TreeMap<>();

  private final Map<NodeName, String> faults = new TreeMap<>();
  private Optional<EngineLink> engine = Optional.empty();
  private Optional<EngineLink> former = Optional.empty();
  private Optional<Port> open = Optional.empty();
  private final List<Element> bundle = new ArrayList<>();
  private long bundleBytes;
  private boolean opening;
  private boolean closed;

  private record Port(PeerLinks links, LinkAddress address) {}

  ReplicaNetwork(RoleContext context, int port, BiConsumer<NodeName, ReplicaMessage> receiver) {
    this.context = context;
    this.port = port;
    this.receiver = receiver;
  }

  void join(EngineListener listener) {
    ImmutableMap<String, EngineListener> listeners = ImmutableMap.of(GROUP, listener);
    engine =
        former
            .map(left -> left.reopen(listeners))
            .or(() -> Optional.of(EngineLink.open(context, listeners)));
    former = engine;
  }

  boolean hasJoined() {
    return engine.isPresent();
  }

  void leave() {
    engine.ifPresent(EngineLink::close);
    engine = Optional.empty();
    keepOnly(ImmutableSet.of());
  }

  void close() {
    leave();
    closed = true;
    open.ifPresent(own -> own.links().close());
    open = Optional.empty();
  }

  void viewChanged(View view) {
    keepOnly(view.members());
    if (view.members().size() > 1) {
      announce();
    }
  }

  /**
   * Sends a message over the direct connection, or else through the engine. Messages through the
   * engine are bundled into few multicasts, so that they do not flood it.
   */
  void send(NodeName to, ReplicaMessage message) {
    if (open.isPresent() && open.get().links().send(to, message)) {
      return;
    }
    if (bundle.isEmpty()) {
      context.loop().post("messages for the engine", this::sendBundle);
    }
    bundle.add(
        Element.builder("to")
            .attribute("node", to.value())
            .text(Base64.getEncoder().encodeToString(message.toByteArray()))
            .build());
    bundleBytes += message.getSerializedSize();
    if (bundleBytes >= MAX_BUNDLE_BYTES) {
      sendBundle();
    }
  }

  /**
   * Handles a message that came through the engine. An unreadable message is dropped with a
   * warning, as if it had never been sent.
   */
  void delivered(NodeName sender, Element message) {
    if (sender.equals(context.node())) {
      return;
    }
    try {
      Preconditions.checkArgument(
          message.attribute("version", "").equals(VERSION), "it is of another version");
      if (message.name().equals(ADDRESS)) {
        addresses.put(sender, address(message));
        connect();
      }
    } catch (IllegalArgumentException e) {
      unreadable(sender, e);
      return;
    }
    for (Element one : message.children("to")) {
      if (one.attribute("node", "").equals(context.node().value())) {
        parse(sender, one).ifPresent(parsed -> receiver.accept(sender, parsed));
      }
    }
  }

  Collection<String> warnings() {
    return faults.values();
  }

  private Optional<ReplicaMessage> parse(NodeName sender, Element message) {
    long now = System.nanoTime();
    if (now - detourSinceNanos.computeIfAbsent(sender, _ -> now) > DETOUR_LIMIT.toNanos()) {
      faults.put(sender, detour(sender));
    }
    try {
      return Optional.of(ReplicaMessage.parseFrom(Base64.getDecoder().decode(message.text())));
    } catch (IllegalArgumentException | IOException e) {
      unreadable(sender, e);
      return Optional.empty();
    }
  }

  private void unreadable(NodeName sender, Exception why) {
    faults.put(
        sender,
        "A message of "
            + sender
            + " can't be read: "
            + why.getMessage()
            + ". Install the same version on all nodes.");
  }

  private String detour(NodeName peer) {
    // The node with the lower name connects.
    Optional<LinkAddress> target =
        context.node().compareTo(peer) < 0
            ? Optional.ofNullable(addresses.get(peer))
            : open.map(Port::address);
    return "The store has no direct connection to "
        + peer
        + ", and is slow because it uses the engine instead. Open TCP port "
        + target.map(address -> address.socket().getPort()).orElse(port)
        + " between the nodes.";
  }

  private void direct(NodeName sender, ReplicaMessage message) {
    if (engine.isPresent()) {
      detourSinceNanos.remove(sender);
      faults.remove(sender);
      receiver.accept(sender, message);
    }
  }

  private static LinkAddress address(Element message) {
    return new LinkAddress(
        new InetSocketAddress(
            InetAddresses.forString(message.attribute("host", "")),
            Integer.parseInt(message.attribute("port", ""))),
        message.attribute("fingerprint", ""));
  }

  private void keepOnly(Set<NodeName> members) {
    addresses.keySet().retainAll(members);
    detourSinceNanos.keySet().retainAll(members);
    faults.keySet().retainAll(members);
    connect();
  }

  private void connect() {
    open.ifPresent(own -> own.links().connect(ImmutableMap.copyOf(addresses)));
  }

  private void sendBundle() {
    if (!bundle.isEmpty()) {
      multicast(Element.of(MESSAGES).withChildren(ImmutableList.copyOf(bundle)));
      bundle.clear();
      bundleBytes = 0;
    }
  }

  private void multicast(Element message) {
    engine.ifPresent(link -> link.multicast(GROUP, message.with("version", VERSION)));
  }

  /**
   * Multicasts this replica's address once its port is open. If opening the port fails, it is tried
   * again in the next view.
   */
  private void announce() {
    if (open.isPresent()) {
      LinkAddress own = open.get().address();
      multicast(
          Element.builder(ADDRESS)
              .attribute("host", InetAddresses.toAddrString(own.socket().getAddress()))
              .attribute("port", own.socket().getPort())
              .attribute("fingerprint", own.fingerprint())
              .build());
    } else if (!opening) {
      opening = true;
      context.platform().aside("port of the replica", this::openPort);
    }
  }

  private void openPort() {
    try {
      Port own = listen();
      context.loop().post("port", () -> opened(own));
    } catch (IOException | GeneralSecurityException e) {
      context
          .loop()
          .post(
              "port",
              () -> {
                opening = false;
                faults.put(
                    context.node(),
                    "The store's port for other replicas stays closed: "
                        + e.getMessage()
                        + ". Check this node's address in the engine's configuration.");
              });
    }
  }

  private void opened(Port own) {
    if (closed) {
      own.links().close();
      return;
    }
    open = Optional.of(own);
    faults.remove(context.node());
    connect();
    announce();
  }

  private Port listen() throws IOException, GeneralSecurityException {
    String host =
        context
            .configuration()
            .member()
            .map(NodeConfiguration.Member::address)
            .filter(address -> !address.isEmpty())
            .orElseThrow(() -> new IOException("the node has no address"));
    InetAddress address = InetAddress.getByName(host);
    KeyPair pair = SelfSignedCertificate.keyPair();
    PeerLinks links =
        new PeerLinks(
            context.node(),
            new ReplicaTlsKey(
                pair,
                SelfSignedCertificate.certificate(pair, "Systole replica", List.of("localhost"))),
            (sender, message) -> context.loop().handle("replica", () -> direct(sender, message)));
    try {
      return new Port(links, listen(links, address));
    } catch (IOException e) {
      links.close();
      throw e;
    }
  }

  private LinkAddress listen(PeerLinks links, InetAddress address) throws IOException {
    try {
      return links.listen(new InetSocketAddress(address, port));
    } catch (IOException e) {
      LinkAddress other = links.listen(new InetSocketAddress(address, 0));
      context.log().warning(e.getMessage() + "; other replicas connect to " + other.socket());
      return other;
    }
  }
}
