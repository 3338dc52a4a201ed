package io.systole.coordination.etcd;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.ImmutableMap;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.nio.charset.StandardCharsets;

/**
 * Writes an answer of the JSON gateway: one object, or for a stream one line per object. Only the
 * port's thread may use it.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the channel
final class JsonResponses implements ResponseWriter.Encoding {
  static final String TYPE = "application/json";

  private static final JsonFormat.Printer PRINTER =
      JsonFormat.printer().preservingProtoFieldNames().omittingInsignificantWhitespace();

  /** The HTTP status for each gRPC code. All other codes map to 400. */
  private static final ImmutableMap<Integer, Integer> STATUS =
      ImmutableMap.of(2, 500, 5, 404, 7, 403, 8, 429, 12, 404, 14, 503, 16, 401);

  private final Channel channel;
  private final boolean stream;
  private Runnable atEnd = () -> {};
  private boolean begun;
  private boolean open = true;

  JsonResponses(Channel channel, boolean stream) {
    this.channel = channel;
    this.stream = stream;
  }

  /** Encodes one part of a long answer, so that all parts together form one JSON object. */
  @Override
  public byte[] encode(ResponsePart part) {
    String json = json(part.content());
    StringBuilder text = new StringBuilder(json.length() + 16);
    if (part.index() == 0) {
      text.append(stream ? "{\"result\":" : "").append(json, 0, json.length() - 1);
    } else {
      text.append(',')
          .append(json, part.index() == 1 ? 1 : json.indexOf('[') + 1, json.length() - 2);
    }
    if (part.last()) {
      text.append(part.index() == 0 ? "}" : "]}").append(stream ? "}\n" : "");
    }
    return text.toString().getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public ChannelFuture write(byte[] bytes, ResponsePart part) {
    if (!stream && part.last() && part.index() == 0) {
      return whole(HttpResponseStatus.OK, TYPE, bytes);
    }
    ChannelFuture written = chunk(HttpResponseStatus.OK, bytes);
    if (!stream && part.last()) {
      end(CallStatus.OK);
    }
    return written;
  }

  @Override
  public void end(CallStatus status) {
    if (open && !status.equals(CallStatus.OK)) {
      fail(status);
    }
    if (open) {
      close();
      channel.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT);
    }
  }

  void page(HealthEndpoints.Page page) {
    whole(
        page.good() ? HttpResponseStatus.OK : HttpResponseStatus.SERVICE_UNAVAILABLE,
        page.type(),
        page.text().getBytes(StandardCharsets.UTF_8));
  }

  boolean isOpen() {
    return open;
  }

  void atEnd(Runnable action) {
    atEnd = action;
  }

  void close() {
    if (open) {
      open = false;
      atEnd.run();
    }
  }

  private void fail(CallStatus error) {
    HttpResponseStatus status = HttpResponseStatus.valueOf(STATUS.getOrDefault(error.code(), 400));
    String text = error.text().replace("\"", "\\\"");
    if (stream) {
      String json =
          lenientFormat(
              "{\"error\":{\"grpc_code\":%s,\"http_code\":%s,\"message\":\"%s\"}}\n",
              error.code(), status.code(), text);
      chunk(status, json.getBytes(StandardCharsets.UTF_8));
    } else {
      String json =
          lenientFormat(
              "{\"error\":\"%s\",\"message\":\"%s\",\"code\":%s}", text, text, error.code());
      whole(status, TYPE, json.getBytes(StandardCharsets.UTF_8));
    }
  }

  private ChannelFuture whole(HttpResponseStatus status, String type, byte[] body) {
    close();
    HttpResponse response =
        new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, Unpooled.wrappedBuffer(body));
    response.headers().set("content-type", type).setInt("content-length", body.length);
    return channel.writeAndFlush(response);
  }

  private ChannelFuture chunk(HttpResponseStatus status, byte[] bytes) {
    if (!begun) {
      begun = true;
      HttpResponse response = new DefaultHttpResponse(HttpVersion.HTTP_1_1, status);
      response.headers().set("content-type", TYPE);
      HttpUtil.setTransferEncodingChunked(response, true);
      channel.write(response);
    }
    return channel.writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(bytes)));
  }

  private static String json(Message message) {
    try {
      return PRINTER.print(message);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("every type in our messages is known", e);
    }
  }
}
