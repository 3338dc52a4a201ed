package io.systole.coordination.etcd;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.systole.coordination.store.StoreError;
import io.systole.coordination.store.StoreException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** One connection of HTTP/1.1. Its requests come one after the other's answer. */
final class JsonGateway extends SimpleChannelInboundHandler<FullHttpRequest> {
  private static final JsonFormat.Parser PARSER = JsonFormat.parser().ignoringUnknownFields();

  private final EtcdApi api;
  private Optional<Conversation> conversation = Optional.empty();
  private Optional<JsonResponses> last = Optional.empty();

  JsonGateway(EtcdApi api) {
    this.api = api;
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
    if (request.decoderResult().isFailure() || last.filter(JsonResponses::isOpen).isPresent()) {
      var _ = context.close();
      return;
    }
    conversation.ifPresent(Conversation::cancel);
    conversation = Optional.empty();
    String path = new QueryStringDecoder(request.uri()).rawPath();
    Optional<EtcdMethod> method =
        api.method(path).filter(_ -> request.method().equals(HttpMethod.POST));
    JsonResponses out =
        new JsonResponses(context.channel(), method.filter(EtcdMethod::isStream).isPresent());
    last = Optional.of(out);
    switch (path) {
      case "/version" ->
          out.whole(
              HttpResponseStatus.OK,
              "{\"etcdserver\":\""
                  + EtcdApi.VERSION
                  + "\",\"etcdcluster\":\""
                  + EtcdApi.VERSION
                  + "\"}");
      case "/health" -> {
        var _ =
            api.health()
                .thenAcceptAsync(
                    good ->
                        out.whole(
                            good ? HttpResponseStatus.OK : HttpResponseStatus.SERVICE_UNAVAILABLE,
                            "{\"health\":\"" + good + "\"}"),
                    context.executor());
      }
      default ->
          method.ifPresentOrElse(
              known -> call(known, request, context.channel(), out),
              () -> out.end(Optional.of(StoreError.UNKNOWN_METHOD)));
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    conversation.ifPresent(Conversation::cancel);
  }

  private void call(EtcdMethod method, FullHttpRequest request, Channel channel, Responses out) {
    try {
      // A web page must not reach the store through a browser on the node.
      StoreError.DENIED.when(request.headers().contains("origin"));
      Conversation call =
          api.open(
              method, request.headers().get("authorization", ""), channel.remoteAddress(), out);
      conversation = Optional.of(call);
      Message.Builder parsed = method.request().newBuilderForType();
      String body = request.content().toString(StandardCharsets.UTF_8);
      PARSER.merge(body.isBlank() ? "{}" : body, parsed);
      call.request(parsed.build());
      call.lastRequest();
    } catch (StoreException e) {
      out.end(Optional.of(e.error()));
    } catch (InvalidProtocolBufferException e) {
      out.end(Optional.of(StoreError.MALFORMED));
    }
  }
}
