package io.systole.coordination.link;

import com.google.common.collect.ImmutableMap;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.timeout.IdleState;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.kernel.NodeName;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.logging.Logger;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;

/**
 * Keeps one connection to each other replica; the node with the lower name opens it. A message is
 * its length in 4 bytes and its content. Empty messages are keep-alives. It is thread-safe.
 */
public final class PeerLinks implements AutoCloseable {
  /** The limit of unfinished handshakes. A further connection closes the oldest of them. */
  private static final int MAX_HANDSHAKES = 64;

  private static final Duration HANDSHAKE_LIMIT = Duration.ofSeconds(5);

  /**
   * The read timeout of a connection. After it, messages go through the engine instead. It is short
   * enough for this to happen before the silent replica is left out of store rounds.
   */
  private static final Duration SILENCE = Duration.ofMillis(1400);

  /** The time between two attempts to connect, and between two keep-alive messages. */
  private static final Duration INTERVAL = Duration.ofMillis(400);

  private static final int MAX_MESSAGE_BYTES = 16 << 20;
  private static final Logger LOG = Logger.getLogger(PeerLinks.class.getName());

  private final NodeName self;
  private final BiConsumer<NodeName, ReplicaMessage> receiver;
  private final String fingerprint;
  private final SSLContext tls;
  private final Map<NodeName, ConnectionWriter> links = new ConcurrentHashMap<>();
  private final EventLoopGroup thread =
      new MultiThreadIoEventLoopGroup(
          1, Thread.ofPlatform().daemon().name("store-links").factory(), NioIoHandler.newFactory());

  // Only the connections' thread uses the following fields.
  private final Set<NodeName> dialling = new HashSet<>();
  private final SequencedSet<Channel> handshakes = new LinkedHashSet<>();
  private ImmutableMap<NodeName, LinkAddress> peers = ImmutableMap.of();

  /** Starts the one thread that serves all connections, and that calls {@code receiver}. */
  public PeerLinks(NodeName self, ReplicaTlsKey key, BiConsumer<NodeName, ReplicaMessage> receiver)
      throws IOException, GeneralSecurityException {
    this.self = self;
    this.receiver = receiver;
    this.fingerprint = key.fingerprint();
    this.tls = key.context(shown -> owner(shown).isPresent());
    var _ =
        thread.scheduleWithFixedDelay(this::dialAll, 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Opens the port; port 0 selects any free port. The call blocks. */
  public LinkAddress listen(InetSocketAddress address) throws IOException {
    ChannelFuture bound =
        new ServerBootstrap()
            .group(thread)
            .channel(NioServerSocketChannel.class)
            .childHandler(pipeline(false))
            .bind(address)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw new IOException(
          "can't listen at " + address + ": " + bound.cause().getMessage(), bound.cause());
    }
    return new LinkAddress((InetSocketAddress) bound.channel().localAddress(), fingerprint);
  }

  /** Keeps connections to these replicas, and to no others. */
  public void connect(ImmutableMap<NodeName, LinkAddress> next) {
    thread.execute(() -> {
      links.forEach((node, link) -> {
        if (!Objects.equals(peers.get(node), next.get(node))) {
          link.close();
        }
      });
      peers = next;
      dialAll();
    });
  }

  /** Sends without waiting. Returns false if there is no connection. */
  public boolean send(NodeName to, ReplicaMessage message) {
    ConnectionWriter link = links.get(to);
    return link != null && link.send(message.toByteArray());
  }

  @Override
  public void close() {
    links.clear();
    var _ = thread.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }

  private static ByteBuf emptyMessage() {
    return Unpooled.copyInt(0);
  }

  private Optional<NodeName> owner(String shown) {
    return peers.entrySet().stream()
        .filter(peer -> peer.getValue().fingerprint().equals(shown))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  private void dialAll() {
    peers.forEach((node, address) -> {
      if (self.compareTo(node) < 0 && dialling.add(node)) {
        var _ =
            new Bootstrap()
                .group(thread)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) HANDSHAKE_LIMIT.toMillis())
                .handler(pipeline(true))
                .connect(address.socket())
                .channel()
                .closeFuture()
                .addListener(_ -> dialling.remove(node));
      }
    });
  }

  private ChannelInitializer<Channel> pipeline(boolean client) {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel channel) {
        if (!client) {
          admit(channel);
        }
        SSLEngine engine = tls.createSSLEngine();
        engine.setUseClientMode(client);
        engine.setNeedClientAuth(true);
        engine.setEnabledProtocols(new String[] {"TLSv1.3"});
        SslHandler handler = new SslHandler(engine);
        handler.setHandshakeTimeoutMillis(HANDSHAKE_LIMIT.toMillis());
        handler.setCloseNotifyFlushTimeoutMillis(1);
        channel
            .config()
            .setWriteBufferWaterMark(
                new WriteBufferWaterMark(
                    ConnectionWriter.MAX_UNSENT_BYTES, ConnectionWriter.MAX_UNSENT_BYTES));
        channel
            .pipeline()
            .addLast(
                handler,
                new LengthFieldBasedFrameDecoder(
                    MAX_MESSAGE_BYTES, 0, Integer.BYTES, 0, Integer.BYTES),
                new Link(engine));
      }
    };
  }

  private void admit(Channel channel) {
    if (handshakes.size() >= MAX_HANDSHAKES) {
      var _ = handshakes.removeFirst().close();
    }
    handshakes.add(channel);
    var _ = channel.closeFuture().addListener(_ -> handshakes.remove(channel));
  }

  /**
   * A connection to another replica. This side sends data only after the peer's first message. A
   * peer that rejects our TLS key sends no message.
   */
  private final class Link extends SimpleChannelInboundHandler<ByteBuf> {
    private final SSLEngine engine;
    private Optional<NodeName> peer = Optional.empty();

    Link(SSLEngine engine) {
      this.engine = engine;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
      if (event instanceof SslHandshakeCompletionEvent done && done.isSuccess()) {
        context
            .pipeline()
            .addFirst(
                new IdleStateHandler(
                    SILENCE.toMillis(), INTERVAL.toMillis(), 0, TimeUnit.MILLISECONDS));
        var _ = context.writeAndFlush(emptyMessage());
      } else if (event instanceof IdleStateEvent idle) {
        var _ =
            idle.state() == IdleState.READER_IDLE
                ? context.close()
                : context.writeAndFlush(emptyMessage());
      }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) throws IOException {
      if (peer.isEmpty()) {
        peer = Optional.of(register(context.channel()));
      }
      if (frame.isReadable()) {
        receiver.accept(peer.get(), ReplicaMessage.parseFrom(frame.nioBuffer()));
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      LOG.fine(context.channel().remoteAddress() + " is disconnected: " + cause);
      var _ = context.close();
    }

    /** Registers the connection. Checks the peer's key, as TLS skips that on resumed sessions. */
    private NodeName register(Channel channel) throws SSLPeerUnverifiedException {
      NodeName node =
          owner(ReplicaTlsKey.fingerprint(engine.getSession().getPeerCertificates()[0]))
              .orElseThrow(() -> new SSLPeerUnverifiedException("the replica has left"));
      handshakes.remove(channel);
      ConnectionWriter link = new ConnectionWriter(channel);
      ConnectionWriter old = links.put(node, link);
      if (old != null) {
        old.close();
      }
      var _ = channel.closeFuture().addListener(_ -> links.remove(node, link));
      return node;
    }
  }
}
