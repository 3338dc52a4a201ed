package io.systole.coordination.etcd;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerKeepAliveHandler;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

/** Listens for clients. The first bytes of a connection distinguish gRPC from the JSON gateway. */
public final class EtcdServer implements AutoCloseable {
  private static final int MAX_STREAMS = 1024;
  private static final int WINDOW_BYTES = 1 << 20;

  /** The stream resets allowed per connection and second. Each cancelled call causes a reset. */
  private static final int MAX_RESETS = 10_000;

  private static final String HTTP_2 = "PRI ";

  private final EventLoopGroup thread =
      new MultiThreadIoEventLoopGroup(
          1, Thread.ofPlatform().daemon().name("etcd").factory(), NioIoHandler.newFactory());
  private final EtcdApi api;
  private final Optional<Supplier<SSLContext>> tls;
  private final ConnectionLimiter connections;

  private EtcdServer(EtcdApi api, Optional<Supplier<SSLContext>> tls, EtcdServerLimits limits) {
    this.connections = new ConnectionLimiter(limits);
    this.api = api;
    this.tls = tls;
  }

  /**
   * Opens the port. With {@code tls}, each client needs a certificate, and each new connection gets
   * its TLS context from {@code tls}.
   */
  public static EtcdServer listen(
      InetSocketAddress address, EtcdApi api, Optional<Supplier<SSLContext>> tls)
      throws IOException {
    return listen(address, api, tls, EtcdServerLimits.USUAL);
  }

  static EtcdServer listen(
      InetSocketAddress address,
      EtcdApi api,
      Optional<Supplier<SSLContext>> tls,
      EtcdServerLimits limits)
      throws IOException {
    EtcdServer server = new EtcdServer(api, tls, limits);
    ChannelFuture bound =
        new ServerBootstrap()
            .group(server.thread)
            .channel(NioServerSocketChannel.class)
            .childOption(ChannelOption.SO_KEEPALIVE, true)
            .childHandler(each(server::accept))
            .bind(address)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      server.close();
      throw new IOException(
          "can't listen at " + address + ": " + bound.cause().getMessage(), bound.cause());
    }
    long pause = ConnectionLimiter.SWEEP.toMillis();
    var _ =
        server.thread.scheduleWithFixedDelay(
            server.connections::sweep, pause, pause, TimeUnit.MILLISECONDS);
    return server;
  }

  @Override
  public void close() {
    var _ = thread.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }

  private void accept(Channel channel) {
    ConnectionUsage connection = connections.add(channel);
    channel.pipeline().addLast(new SharedFlushes(), new Backlog(connection));
    tls.ifPresent(context -> channel.pipeline().addLast(new SslHandler(engine(context.get()))));
    channel.pipeline().addLast(new Choice(connection), new Failures());
  }

  private static SSLEngine engine(SSLContext context) {
    SSLEngine engine = context.createSSLEngine();
    engine.setUseClientMode(false);
    engine.setNeedClientAuth(true);
    // Choose HTTP/1.1 if the client offers it. gRPC clients offer only h2 (HTTP/2).
    engine.setHandshakeApplicationProtocolSelector((_, offered) ->
        Stream.of("http/1.1", "h2").filter(offered::contains).findFirst().orElse(""));
    return engine;
  }

  private static ChannelInitializer<Channel> each(Consumer<Channel> setUp) {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel channel) {
        setUp.accept(channel);
      }
    };
  }

  private final class Choice extends ByteToMessageDecoder {
    private final ConnectionUsage connection;

    Choice(ConnectionUsage connection) {
      this.connection = connection;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
      if (in.readableBytes() < HTTP_2.length()) {
        return;
      }
      api.greet(connection);
      if (in.toString(in.readerIndex(), HTTP_2.length(), StandardCharsets.US_ASCII)
          .equals(HTTP_2)) {
        context.pipeline().addLast(http2(), new Http2MultiplexHandler(each(this::call)));
      } else {
        JsonGateway gateway = new JsonGateway(api, connection);
        context
            .pipeline()
            .addLast(
                gateway.clock(), new HttpServerCodec(), new HttpServerKeepAliveHandler(), gateway);
      }
      context.pipeline().addLast(new Failures()).remove(this);
    }

    private void call(Channel stream) {
      stream.pipeline().addLast(new GrpcCall(api, connection, stream), new Failures());
    }

    private static ChannelHandler http2() {
      return Http2FrameCodecBuilder.forServer()
          .initialSettings(
              Http2Settings.defaultSettings()
                  .maxConcurrentStreams(MAX_STREAMS)
                  .initialWindowSize(WINDOW_BYTES))
          .decoderEnforceMaxRstFramesPerWindow(MAX_RESETS, 1)
          .build();
    }
  }

  /**
   * Combines the flushes of several answers. Unlike the superclass, this class does not flush when
   * the write buffer fills up. An HTTP/2 frame takes two writes, and a flush between them could put
   * other frames into the middle of that frame.
   */
  private static final class SharedFlushes extends FlushConsolidationHandler {
    SharedFlushes() {
      super(MAX_STREAMS, /* consolidateWhenNoReadInProgress= */ true);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
      context.fireChannelWritabilityChanged();
    }
  }

  /**
   * Stops reading from a client that does not read its answers. Otherwise the output would keep
   * growing, since even pings and refused requests are answered.
   */
  private static final class Backlog extends ChannelInboundHandlerAdapter {
    private final ConnectionUsage connection;
    private long charged;

    Backlog(ConnectionUsage connection) {
      this.connection = connection;
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
      Channel channel = context.channel();
      channel.config().setAutoRead(channel.isWritable());
      long before = charged;
      charged = channel.isWritable() ? 0 : channel.config().getWriteBufferHighWaterMark();
      if (channel.isWritable()) {
        connection.stopWaiting(this);
      } else {
        connection.await(this);
      }
      connection.charge(charged - before);
      context.fireChannelWritabilityChanged();
    }
  }

  private static final class Failures extends ChannelInboundHandlerAdapter {
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      Logger.getLogger(EtcdServer.class.getName())
          .log(
              cause instanceof IOException ? Level.FINE : Level.INFO,
              context.channel().remoteAddress() + " is disconnected: " + cause);
      var _ = context.close();
    }
  }
}
