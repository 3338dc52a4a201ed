package io.systole.coordination.etcd;

import com.google.common.io.ByteStreams;
import com.google.protobuf.ByteString;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.Message;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.DefaultHttp2ResetFrame;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2StreamFrame;
import io.systole.coordination.store.StoreError;
import io.systole.coordination.store.StoreException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

/**
 * Handles one HTTP/2 stream as a gRPC call. Each message is preceded by a compression flag and its
 * length.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the channel
final class GrpcCall extends SimpleChannelInboundHandler<Http2StreamFrame>
    implements ResponseWriter.Encoding {
  private static final int HEAD = 1 + Integer.BYTES;

  private final EtcdApi api;
  private final ConnectionUsage connection;
  private final Channel stream;
  private final ResponseWriter out;
  private final RequestBuffer received;
  private Optional<RequestThreadHandoff> call = Optional.empty();
  private String compression = "";
  private boolean begun;
  private boolean clientEnded;
  private boolean ended;

  GrpcCall(EtcdApi api, ConnectionUsage connection, Channel stream) {
    this.api = api;
    this.connection = connection;
    this.stream = stream;
    this.out = new ResponseWriter(connection, stream.eventLoop(), this);
    this.received = new RequestBuffer(connection);
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, Http2StreamFrame frame) {
    try {
      if (frame instanceof Http2HeadersFrame headers) {
        clientEnded = headers.isEndStream();
        if (call.isEmpty() && !ended) {
          open(headers.headers());
        }
      } else if (frame instanceof Http2DataFrame data) {
        clientEnded = data.isEndStream();
        if (!ended) {
          received.add(data.content());
        }
      } else {
        return;
      }
      if (!ended) {
        read(call.orElseThrow());
      }
    } catch (StoreException e) {
      refuse(CallStatus.of(e.error()));
    } catch (IOException e) {
      refuse(CallStatus.of(StoreError.MALFORMED));
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    stopReading();
    out.close();
    connection.stopWaiting(this);
  }

  @Override
  public byte[] encode(ResponsePart part) {
    byte[] bytes = part.content().toByteArray();
    return part.index() > 0
        ? bytes
        : ByteBuffer.allocate(HEAD + bytes.length)
            .put((byte) 0)
            .putInt(part.whole().getSerializedSize())
            .put(bytes)
            .array();
  }

  @Override
  public ChannelFuture write(byte[] bytes, ResponsePart part) {
    if (!begun) {
      begun = true;
      stream.write(new DefaultHttp2HeadersFrame(headers()));
    }
    return stream.writeAndFlush(new DefaultHttp2DataFrame(Unpooled.wrappedBuffer(bytes)));
  }

  @Override
  public void end(CallStatus status) {
    stopReading();
    Http2Headers trailers = begun ? new DefaultHttp2Headers() : headers();
    trailers.setInt("grpc-status", status.code());
    if (!status.text().isEmpty()) {
      trailers.set("grpc-message", status.text());
    }
    // Charge the stream to the memory budget until its trailers have been sent to the client.
    connection.await(this);
    connection.charge(EtcdServerLimits.CALL_BYTES);
    stream
        .writeAndFlush(new DefaultHttp2HeadersFrame(trailers, true))
        .addListener(_ -> {
          connection.charge(-EtcdServerLimits.CALL_BYTES);
          connection.stopWaiting(this);
          if (!clientEnded) {
            stream.writeAndFlush(new DefaultHttp2ResetFrame(Http2Error.NO_ERROR));
          }
        });
  }

  private void open(Http2Headers headers) throws StoreException {
    EtcdMethod method =
        api.method(String.valueOf(headers.path()))
            .orElseThrow(() -> new StoreException(StoreError.UNKNOWN_METHOD));
    compression = headers.get("grpc-encoding", "identity").toString();
    if (!compression.equals("identity") && !compression.equals("gzip")) {
      refuse(CallStatus.UNKNOWN_COMPRESSION);
      return;
    }
    Caller caller =
        connection.caller(
            headers.get("token", headers.get("authorization", "")).toString(),
            headers.contains("hasleader", "true"));
    call = Optional.of(api.open(method, caller, connection, out));
    if (!method.takesManyRequests()) {
      received.expect();
    }
  }

  /** Parses received requests. A call with one request waits for the client's end of stream. */
  private void read(RequestThreadHandoff open) throws StoreException, IOException {
    boolean many = open.method().takesManyRequests();
    while (received.size() >= HEAD) {
      ByteString head = received.peek(HEAD);
      int length = head.asReadOnlyByteBuffer().getInt(1);
      boolean compressed = head.byteAt(0) == 1 && compression.equals("gzip");
      StoreError.MALFORMED.when(head.byteAt(0) != 0 && !compressed);
      StoreError.TOO_LARGE.when(length < 0 || length > open.method().maxBytes());
      StoreError.MALFORMED.when(!many && received.size() > HEAD + length);
      if (received.size() < HEAD + length || (!many && !clientEnded)) {
        break;
      }
      ByteString bytes = received.take(HEAD + length).substring(HEAD);
      open.request(parse(open.method(), compressed ? inflate(bytes, open.method()) : bytes));
      if (!many) {
        return;
      }
    }
    if (clientEnded) {
      StoreError.MALFORMED.when(!many || received.size() > 0);
      open.lastRequest();
    }
  }

  private static ByteString inflate(ByteString bytes, EtcdMethod method)
      throws StoreException, IOException {
    try (InputStream in = new GZIPInputStream(bytes.newInput())) {
      ByteString plain = ByteString.readFrom(ByteStreams.limit(in, method.maxBytes() + 1L));
      StoreError.TOO_LARGE.when(plain.size() > method.maxBytes());
      return plain;
    }
  }

  /**
   * Parses a request and drops unknown fields. A replica that knows those fields might otherwise
   * apply the request differently from this one.
   */
  private static Message parse(EtcdMethod method, ByteString bytes) throws IOException {
    return DiscardUnknownFieldsParser.wrap(method.request().getParserForType()).parseFrom(bytes);
  }

  private void refuse(CallStatus status) {
    stopReading();
    out.end(status);
  }

  private void stopReading() {
    if (!ended) {
      ended = true;
      received.clear();
      call.ifPresent(RequestThreadHandoff::cancel);
    }
  }

  private static Http2Headers headers() {
    return new DefaultHttp2Headers()
        .status("200")
        .set("content-type", "application/grpc")
        .set("grpc-accept-encoding", "gzip");
  }
}
