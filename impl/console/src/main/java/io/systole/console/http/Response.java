package io.systole.console.http;

import com.google.common.collect.ImmutableMap;
import com.google.common.io.ByteSource;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** An HTTP response, with a body or a stream of events. */
public record Response(
    int status,
    ImmutableMap<String, String> headers,
    ByteSource body,
    Optional<ServerSentEventStream.Source> stream) {

  private static final String TYPE = "Content-Type";

  public static Response of(String type, byte[] body) {
    return new Response(200, ImmutableMap.of(TYPE, type), ByteSource.wrap(body), Optional.empty());
  }

  public static Response of(String type, String body) {
    return of(type + "; charset=utf-8", body.getBytes(StandardCharsets.UTF_8));
  }

  public static Response html(String page) {
    return of("text/html", page);
  }

  public static Response text(String text) {
    return of("text/plain", text);
  }

  public static Response json(String document) {
    return of("application/json", document + "\n");
  }

  /** Sends the browser to a path of this console. */
  public static Response redirect(String path) {
    return text("").withStatus(303).withHeader("Location", path);
  }

  public static Response events(ServerSentEventStream.Source source) {
    return new Response(
        200, ImmutableMap.of(TYPE, "text/event-stream"), ByteSource.empty(), Optional.of(source));
  }

  public Response withStatus(int other) {
    return new Response(other, headers, body, stream);
  }

  public Response withHeader(String name, String value) {
    return new Response(
        status,
        ImmutableMap.<String, String>builder().putAll(headers).put(name, value).buildKeepingLast(),
        body,
        stream);
  }
}
