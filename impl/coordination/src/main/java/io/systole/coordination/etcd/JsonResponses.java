package io.systole.coordination.etcd;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.ImmutableMap;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.systole.coordination.store.StoreError;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The answer of the gateway: one object, or for a stream one chunk per object. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the channel
final class JsonResponses implements Responses {
  private static final JsonFormat.Printer PRINTER =
      JsonFormat.printer().preservingProtoFieldNames().omittingInsignificantWhitespace();

  /** By the code of gRPC. All others are 400. */
  private static final ImmutableMap<Integer, Integer> STATUS =
      ImmutableMap.of(5, 404, 7, 403, 8, 429, 12, 404, 14, 503, 16, 401);

  private final Channel channel;
  private final boolean stream;
  private boolean begun;
  private boolean open = true;

  JsonResponses(Channel channel, boolean stream) {
    this.channel = channel;
    this.stream = stream;
  }

  @Override
  public void send(Message response) {
    later(() -> {
      if (stream) {
        chunk(HttpResponseStatus.OK, "{\"result\":" + json(response) + "}");
      } else {
        whole(HttpResponseStatus.OK, json(response));
      }
    });
  }

  @Override
  public void end(Optional<StoreError> error) {
    later(() -> {
      error.ifPresent(this::fail);
      if (open) {
        open = false;
        channel.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT);
      }
    });
  }

  @Override
  public boolean hasRoom() {
    return channel.isWritable();
  }

  boolean isOpen() {
    return open;
  }

  /** For the thread of the connection. */
  void whole(HttpResponseStatus status, String json) {
    open = false;
    ByteBuf body = Unpooled.copiedBuffer(json, StandardCharsets.UTF_8);
    HttpResponse response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, body);
    response
        .headers()
        .set("content-type", "application/json")
        .setInt("content-length", body.readableBytes());
    channel.writeAndFlush(response);
  }

  private void later(Runnable write) {
    channel
        .eventLoop()
        .execute(() -> {
          if (open) {
            write.run();
          }
        });
  }

  private void fail(StoreError error) {
    HttpResponseStatus status = HttpResponseStatus.valueOf(STATUS.getOrDefault(error.code(), 400));
    String text = EtcdApi.text(error);
    if (stream) {
      chunk(
          status,
          lenientFormat(
              "{\"error\":{\"grpc_code\":%s,\"http_code\":%s,\"message\":\"%s\"}}",
              error.code(), status.code(), text));
    } else {
      whole(
          status,
          lenientFormat(
              "{\"error\":\"%s\",\"message\":\"%s\",\"code\":%s}", text, text, error.code()));
    }
  }

  private void chunk(HttpResponseStatus status, String json) {
    if (!begun) {
      begun = true;
      HttpResponse response = new DefaultHttpResponse(HttpVersion.HTTP_1_1, status);
      response.headers().set("content-type", "application/json");
      HttpUtil.setTransferEncodingChunked(response, true);
      channel.write(response);
    }
    channel.writeAndFlush(
        new DefaultHttpContent(Unpooled.copiedBuffer(json + "\n", StandardCharsets.UTF_8)));
  }

  private static String json(Message message) {
    try {
      return PRINTER.print(message);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("every type in our messages is known", e);
    }
  }
}
