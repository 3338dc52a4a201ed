package io.systole.coordination.etcd;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.systole.coordination.store.StoreError;
import io.systole.coordination.store.StoreException;
import java.util.Optional;

/**
 * Serves one HTTP/1.1 connection of the JSON gateway. A client must wait for each answer before its
 * next request. A request is checked by its headers, before its body is buffered.
 */
final class JsonGateway extends SimpleChannelInboundHandler<HttpObject> {
  private static final JsonFormat.Parser PARSER = JsonFormat.parser().ignoringUnknownFields();

  private final EtcdApi api;
  private final ConnectionUsage connection;
  private final RequestBuffer body;
  private Optional<Exchange> exchange = Optional.empty();

  private Optional<RequestThreadHandoff> reading = Optional.empty();

  private record Exchange(JsonResponses answer, ResponseWriter out) {
    void close() {
      answer.close();
      out.close();
    }
  }

  JsonGateway(EtcdApi api, ConnectionUsage connection) {
    this.api = api;
    this.connection = connection;
    this.body = new RequestBuffer(connection);
  }

  /** A handler to put before the HTTP decoder. It starts the timeout at a request's first byte. */
  ChannelHandler clock() {
    return new ChannelInboundHandlerAdapter() {
      @Override
      public void channelRead(ChannelHandlerContext context, Object bytes) {
        connection.await(JsonGateway.this);
        context.fireChannelRead(bytes);
      }
    };
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
    boolean early =
        part instanceof HttpRequest && exchange.filter(last -> last.answer().isOpen()).isPresent();
    if (part.decoderResult().isFailure() || early || !context.channel().isActive()) {
      connection.close();
      return;
    }
    try {
      if (part instanceof HttpRequest head) {
        begin(head, context.channel());
      }
      if (part instanceof HttpContent content && reading.isPresent()) {
        read(reading.get(), content);
      }
    } catch (StoreException e) {
      refuse(e.error());
    } catch (InvalidProtocolBufferException e) {
      refuse(StoreError.MALFORMED);
    }
    if (part instanceof LastHttpContent) {
      connection.stopWaiting(this);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    body.clear();
    exchange.ifPresent(Exchange::close);
  }

  private void begin(HttpRequest head, Channel channel) throws StoreException {
    exchange.ifPresent(Exchange::close);
    QueryStringDecoder uri = new QueryStringDecoder(head.uri());
    Optional<EtcdMethod> method =
        api.method(uri.rawPath()).filter(_ -> head.method().equals(HttpMethod.POST));
    JsonResponses answer =
        new JsonResponses(channel, method.filter(EtcdMethod::hasManyAnswers).isPresent());
    ResponseWriter out = new ResponseWriter(connection, channel.eventLoop(), answer);
    exchange = Optional.of(new Exchange(answer, out));
    if (method.isEmpty()) {
      var _ =
          api.probes()
              .page(uri, connection.all().usage())
              .orElseThrow(() -> new StoreException(StoreError.UNKNOWN_METHOD))
              .thenAcceptAsync(
                  page -> {
                    answer.page(page);
                    out.close();
                  },
                  channel.eventLoop());
      return;
    }
    // A web page must not reach the store through a browser on the node.
    StoreError.DENIED.when(head.headers().contains("origin"));
    Caller caller =
        connection.caller(
            head.headers().get("authorization", ""),
            head.headers().contains("grpc-metadata-hasleader", "true", false));
    RequestThreadHandoff call = api.open(method.get(), caller, connection, out);
    answer.atEnd(call::cancel);
    StoreError.TOO_LARGE.when(HttpUtil.getContentLength(head, 0L) > limit(call));
    reading = Optional.of(call);
    if (HttpUtil.is100ContinueExpected(head)) {
      var _ =
          channel.writeAndFlush(
              new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
    }
  }

  private void read(RequestThreadHandoff call, HttpContent content)
      throws StoreException, InvalidProtocolBufferException {
    StoreError.TOO_LARGE.when(body.size() + content.content().readableBytes() > limit(call));
    body.add(content.content());
    if (content instanceof LastHttpContent) {
      reading = Optional.empty();
      String text = body.take(body.size()).toStringUtf8();
      Message.Builder parsed = call.method().request().newBuilderForType();
      PARSER.merge(text.isBlank() ? "{}" : text, parsed);
      call.request(parsed.build());
      if (call.method().takesManyRequests()) {
        call.lastRequest();
      }
    }
  }

  /** The size limit of a JSON body: twice the protobuf limit, for Base64 and field names. */
  private static int limit(RequestThreadHandoff call) {
    return 2 * call.method().maxBytes();
  }

  /** Sends an error, but keeps reading the request: an early close could lose the error. */
  private void refuse(StoreError error) {
    reading = Optional.empty();
    body.clear();
    exchange.orElseThrow().out().end(CallStatus.of(error));
  }
}
