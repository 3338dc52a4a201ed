package io.systole.coordination.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import com.google.common.primitives.Bytes;
import com.google.common.primitives.Ints;
import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2StreamChannelBootstrap;
import io.netty.handler.codec.http2.Http2StreamFrame;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** One connection of gRPC, on which a test can also send broken messages. */
final class GrpcClient implements AutoCloseable {
  private static final int HEAD = 5;

  private final EventLoopGroup thread =
      new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final Channel connection;

  GrpcClient(InetSocketAddress address) {
    connection =
        new Bootstrap()
            .group(thread)
            .channel(NioSocketChannel.class)
            .handler(
                new ChannelInitializer<>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    channel
                        .pipeline()
                        .addLast(
                            Http2FrameCodecBuilder.forClient().build(),
                            new Http2MultiplexHandler(new ChannelInboundHandlerAdapter()));
                  }
                })
            .connect(address)
            .syncUninterruptibly()
            .channel();
  }

  static byte[] framed(MessageLite.Builder message) {
    byte[] bytes = message.build().toByteArray();
    return Bytes.concat(new byte[1], Ints.toByteArray(bytes.length), bytes);
  }

  /** A method without a package is one of etcdserverpb. {@code more} has names and values. */
  Call open(String method, String token, String... more) {
    Http2Headers headers =
        new DefaultHttp2Headers()
            .method("POST")
            .scheme("http")
            .path((method.contains(".") ? "/" : "/etcdserverpb.") + method)
            .set("content-type", "application/grpc");
    if (!token.isEmpty()) {
      headers.set("token", token);
    }
    for (int i = 0; i < more.length; i += 2) {
      headers.set(more[i], more[i + 1]);
    }
    Receiver receiver = new Receiver();
    Channel stream =
        new Http2StreamChannelBootstrap(connection)
            .handler(receiver)
            .open()
            .syncUninterruptibly()
            .getNow();
    var _ = stream.writeAndFlush(new DefaultHttp2HeadersFrame(headers));
    return new Call(stream, receiver.received);
  }

  /** Sends a request on each call, with one flush. */
  void endAtOnce(List<Call> calls, MessageLite.Builder request) {
    for (Call call : calls) {
      var _ =
          call.stream()
              .write(new DefaultHttp2DataFrame(Unpooled.wrappedBuffer(framed(request)), true));
    }
    connection.flush();
  }

  /** Waits until the server has closed the connection. */
  boolean awaitClose() {
    return connection.closeFuture().awaitUninterruptibly(EtcdNode.PATIENCE.toMillis());
  }

  @Override
  public void close() {
    var _ = thread.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }

  /** One call. It receives the bytes of each message, and then its status as a text. */
  record Call(Channel stream, BlockingQueue<Object> received) {
    Call send(MessageLite.Builder message) {
      return write(framed(message));
    }

    Call write(byte[] bytes) {
      var _ = stream.writeAndFlush(new DefaultHttp2DataFrame(Unpooled.wrappedBuffer(bytes)));
      return this;
    }

    Call end() {
      var _ = stream.writeAndFlush(new DefaultHttp2DataFrame(true));
      return this;
    }

    <T> T next(Parser<T> parser) throws Exception {
      Object next = take();
      return parser.parseFrom(assertInstanceOf(ByteString.class, next, next::toString));
    }

    /** The only answer of a call that succeeds. */
    <T> T answer(Parser<T> parser) throws Exception {
      T answer = next(parser);
      assertEquals("0", status());
      return answer;
    }

    /** The code, and the message if there is one. */
    String status() throws InterruptedException {
      return assertInstanceOf(String.class, take());
    }

    private Object take() throws InterruptedException {
      return Objects.requireNonNull(
          received.poll(EtcdNode.PATIENCE.toSeconds(), TimeUnit.SECONDS), "no answer");
    }
  }

  private static final class Receiver extends SimpleChannelInboundHandler<Http2StreamFrame> {
    private final BlockingQueue<Object> received = new LinkedBlockingQueue<>();
    private ByteString rest = ByteString.EMPTY;

    @Override
    protected void channelRead0(ChannelHandlerContext context, Http2StreamFrame frame) {
      if (frame instanceof Http2HeadersFrame last && last.isEndStream()) {
        Http2Headers trailers = last.headers();
        received.add(
            (trailers.get("grpc-status") + " " + trailers.get("grpc-message", "")).strip());
      } else if (frame instanceof Http2DataFrame data) {
        rest = rest.concat(ByteString.copyFrom(data.content().nioBuffer()));
        while (rest.size() >= HEAD && rest.size() >= messageEnd()) {
          received.add(rest.substring(HEAD, messageEnd()));
          rest = rest.substring(messageEnd());
        }
      }
    }

    private int messageEnd() {
      return HEAD + Ints.fromByteArray(rest.substring(1, HEAD).toByteArray());
    }
  }
}
