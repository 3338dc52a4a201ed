package io.systole.coordination.etcd;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerKeepAliveHandler;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.handler.ssl.SslHandler;
import io.systole.coordination.store.TransactionCheck;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

/** Listens for clients. The first bytes of a connection distinguish gRPC from the JSON gateway. */
public final class EtcdServer implements AutoCloseable {
  private static final int MAX_CONNECTIONS = 4096;
  private static final int MAX_STREAMS = 1024;
  private static final String HTTP_2 = "PRI ";

  private final EventLoopGroup thread =
      new MultiThreadIoEventLoopGroup(
          1, Thread.ofPlatform().daemon().name("etcd").factory(), NioIoHandler.newFactory());
  private final EtcdApi api;
  private final Optional<SSLContext> tls;
  private int connections;

  private EtcdServer(EtcdApi api, Optional<SSLContext> tls) {
    this.api = api;
    this.tls = tls;
  }

  /** Opens the port. With {@code tls} each client needs a certificate. */
  public static EtcdServer listen(InetSocketAddress address, EtcdApi api, Optional<SSLContext> tls)
      throws IOException {
    EtcdServer server = new EtcdServer(api, tls);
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
    return server;
  }

  @Override
  public void close() {
    var _ = thread.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }

  private void accept(Channel channel) {
    var _ = channel.closeFuture().addListener(_ -> connections--);
    if (++connections > MAX_CONNECTIONS) {
      var _ = channel.close();
      return;
    }
    channel.pipeline().addLast(new FlushConsolidationHandler(MAX_STREAMS, true));
    tls.ifPresent(context -> channel.pipeline().addLast(new SslHandler(engine(context))));
    channel.pipeline().addLast(new Choice(), new Failures());
  }

  private static SSLEngine engine(SSLContext context) {
    SSLEngine engine = context.createSSLEngine();
    engine.setUseClientMode(false);
    engine.setNeedClientAuth(true);
    // Clients of gRPC offer nothing but h2.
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
    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
      if (in.readableBytes() < HTTP_2.length()) {
        return;
      }
      if (in.toString(in.readerIndex(), HTTP_2.length(), StandardCharsets.US_ASCII)
          .equals(HTTP_2)) {
        context
            .pipeline()
            .addLast(
                Http2FrameCodecBuilder.forServer()
                    .initialSettings(
                        Http2Settings.defaultSettings().maxConcurrentStreams(MAX_STREAMS))
                    .build(),
                new Http2MultiplexHandler(
                    each(stream ->
                        stream.pipeline().addLast(new GrpcCall(api, stream), new Failures()))));
      } else {
        context
            .pipeline()
            .addLast(
                new HttpServerCodec(),
                new HttpServerKeepAliveHandler(),
                new HttpObjectAggregator(2 * TransactionCheck.MAX_BYTES),
                new JsonGateway(api));
      }
      context.pipeline().addLast(new Failures()).remove(this);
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
