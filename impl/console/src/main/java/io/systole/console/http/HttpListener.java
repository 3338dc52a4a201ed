package io.systole.console.http;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.ssl.SslHandler;
import io.systole.node.access.LoginThrottle;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

/** Listens on a port, and limits the connections. */
public final class HttpListener implements AutoCloseable {

  private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());

  /** The open connections per client network. Only the event loop's thread uses them. */
  private final Multiset<InetAddress> connections = HashMultiset.create();

  private final Optional<Supplier<SSLContext>> tls;
  private final Duration patience;
  private final Channel channel;
  private volatile Function<IncomingRequest, Response> handler =
      _ -> Response.text("").withStatus(503);

  /** Binds the port. Connections wait until {@link #serve} is called. */
  public HttpListener(
      InetSocketAddress address, Optional<Supplier<SSLContext>> tls, Duration patience)
      throws IOException {
    this.tls = tls;
    this.patience = patience;
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loop)
            .channel(NioServerSocketChannel.class)
            .option(ChannelOption.AUTO_READ, false)
            .childOption(ChannelOption.ALLOCATOR, new UnpooledByteBufAllocator(false))
            .childHandler(new Acceptor())
            .bind(address)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      close();
      throw new IOException(bound.cause().getMessage(), bound.cause());
    }
    channel = bound.channel();
  }

  /** Begins to accept connections. {@code requests} answers each request, and may block. */
  public void serve(Function<IncomingRequest, Response> requests) {
    handler = requests;
    channel.config().setAutoRead(true);
  }

  public int port() {
    return ((InetSocketAddress) channel.localAddress()).getPort();
  }

  @Override
  public void close() {
    var _ = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }

  private boolean hasPlaceFor(InetAddress network) {
    long remote = connections.stream().filter(other -> !other.isLoopbackAddress()).count();
    return connections.size() < ConsoleLimits.MAX_CONNECTIONS
        && connections.count(network) < ConsoleLimits.MAX_CONNECTIONS_PER_ADDRESS
        && (network.isLoopbackAddress() || remote < ConsoleLimits.MAX_REMOTE_CONNECTIONS);
  }

  private final class Acceptor extends ChannelInitializer<SocketChannel> {
    @Override
    protected void initChannel(SocketChannel client) {
      InetAddress from = client.remoteAddress().getAddress();
      InetAddress network = LoginThrottle.network(from);
      if (!hasPlaceFor(network)) {
        var _ = client.close();
        return;
      }
      connections.add(network);
      var _ = client.closeFuture().addListener(_ -> connections.remove(network));
      if (tls.isPresent()) {
        SSLEngine engine = tls.get().get().createSSLEngine();
        engine.setUseClientMode(false);
        engine.setEnabledProtocols(new String[] {"TLSv1.3", "TLSv1.2"});
        client.pipeline().addLast(new SslHandler(engine));
      }
      client
          .pipeline()
          .addLast(
              new HttpServerCodec(
                  new HttpDecoderConfig()
                      .setMaxInitialLineLength(ConsoleLimits.MAX_LINE_BYTES)
                      .setMaxHeaderSize(ConsoleLimits.MAX_HEADER_BYTES)),
              new HttpObjectAggregator(ConsoleLimits.MAX_BODY_BYTES, true),
              new HttpConnection(client, from, handler, patience));
    }
  }
}
