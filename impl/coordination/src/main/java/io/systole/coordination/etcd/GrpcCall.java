package io.systole.coordination.etcd;

import com.google.common.primitives.Ints;
import com.google.protobuf.ByteString;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2StreamFrame;
import io.systole.coordination.store.StoreError;
import io.systole.coordination.store.StoreException;
import io.systole.coordination.store.TransactionCheck;
import io.systole.coordination.wire.EtcdWire.NoFields;
import java.util.Optional;

/**
 * One stream of HTTP/2 as a call of gRPC. A message has a flag for compression and its length
 * before it.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the channel
final class GrpcCall extends SimpleChannelInboundHandler<Http2StreamFrame> implements Responses {
  private static final int HEAD = 1 + Integer.BYTES;

  private final EtcdApi api;
  private final Channel stream;
  private ByteString received = ByteString.EMPTY;
  private Optional<Conversation> conversation = Optional.empty();
  private Message empty = NoFields.getDefaultInstance();
  private boolean begun;
  private boolean ended;

  GrpcCall(EtcdApi api, Channel stream) {
    this.api = api;
    this.stream = stream;
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, Http2StreamFrame frame) {
    try {
      if (frame instanceof Http2HeadersFrame first && conversation.isEmpty()) {
        open(first.headers());
      } else if (frame instanceof Http2DataFrame data && conversation.isPresent() && !ended) {
        read(conversation.get(), data);
      }
    } catch (StoreException e) {
      finish(Optional.of(e.error()));
    } catch (InvalidProtocolBufferException e) {
      finish(Optional.of(StoreError.MALFORMED));
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    ended = true;
    conversation.ifPresent(Conversation::cancel);
  }

  @Override
  public void send(Message response) {
    stream
        .eventLoop()
        .execute(() -> {
          if (!ended) {
            if (!begun) {
              stream.write(new DefaultHttp2HeadersFrame(headers()));
            }
            begun = true;
            byte[] bytes = response.toByteArray();
            stream.writeAndFlush(
                new DefaultHttp2DataFrame(
                    Unpooled.wrappedBuffer(new byte[1], Ints.toByteArray(bytes.length), bytes)));
          }
        });
  }

  @Override
  public void end(Optional<StoreError> error) {
    stream.eventLoop().execute(() -> finish(error));
  }

  @Override
  public boolean hasRoom() {
    return stream.isWritable();
  }

  private void open(Http2Headers headers) throws StoreException {
    EtcdMethod method =
        api.method(String.valueOf(headers.path()))
            .orElseThrow(() -> new StoreException(StoreError.UNKNOWN_METHOD));
    empty = method.request();
    String token = headers.get("token", headers.get("authorization", "")).toString();
    conversation = Optional.of(api.open(method, token, stream.remoteAddress(), this));
  }

  private void read(Conversation call, Http2DataFrame data)
      throws StoreException, InvalidProtocolBufferException {
    received = received.concat(ByteString.copyFrom(data.content().nioBuffer()));
    while (received.size() >= HEAD) {
      int length = Ints.fromByteArray(received.substring(1, HEAD).toByteArray());
      StoreError.MALFORMED.when(received.byteAt(0) != 0);
      StoreError.TOO_LARGE.when(length < 0 || length > TransactionCheck.MAX_BYTES);
      if (received.size() < HEAD + length) {
        break;
      }
      // Unknown fields would travel to replicas that may know them.
      call.request(
          DiscardUnknownFieldsParser.wrap(empty.getParserForType())
              .parseFrom(received.substring(HEAD, HEAD + length)));
      received = received.substring(HEAD + length);
    }
    if (data.isEndStream()) {
      StoreError.MALFORMED.when(!received.isEmpty());
      call.lastRequest();
    }
  }

  private void finish(Optional<StoreError> error) {
    if (!ended) {
      ended = true;
      Http2Headers trailers = begun ? new DefaultHttp2Headers() : headers();
      trailers.setInt("grpc-status", error.map(StoreError::code).orElse(0));
      error.ifPresent(why -> trailers.set("grpc-message", EtcdApi.text(why)));
      stream.writeAndFlush(new DefaultHttp2HeadersFrame(trailers, true));
    }
  }

  private static Http2Headers headers() {
    return new DefaultHttp2Headers().status("200").set("content-type", "application/grpc");
  }
}
