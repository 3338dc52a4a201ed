package io.systole.console.web;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import io.systole.admin.AdminException;
import io.systole.console.http.RequestFields;
import io.systole.console.http.Response;
import java.util.List;
import java.util.Optional;

/**
 * One entry of the table of routes.
 *
 * @param pattern a path; a segment {@code {name}} matches any one segment
 */
public record Route(String method, String pattern, Kind kind, Handler handler) {

  /** Decides which guards and which concurrency limit apply to a route. */
  public enum Kind {
    /** The route needs no login, and has no access to the cluster. */
    OPEN,
    /** The route only reads. At most {@code MAX_QUESTIONS} such requests run at once. */
    QUESTION,
    /** The route acts and may wait for the cluster. At most {@code MAX_ACTIONS} run at once. */
    ACTION,
    /**
     * The dispatcher sets no concurrency limit for the route. The route returns a stream, or has a
     * limit of its own, as {@link Request#rehearse} does.
     */
    LONG
  }

  @FunctionalInterface
  public interface Handler {
    Response handle(Request request) throws AdminException;
  }

  public static Route get(String pattern, Handler handler) {
    return new Route("GET", pattern, Kind.QUESTION, handler);
  }

  /** Creates a POST route. A form must send {@link Request#csrf} as {@link Request#CSRF}. */
  public static Route post(String pattern, Handler handler) {
    return new Route("POST", pattern, Kind.ACTION, handler);
  }

  public Route as(Kind other) {
    return new Route(method, pattern, other, handler);
  }

  Optional<ImmutableMap<String, String>> match(String path) throws AdminException {
    List<String> wanted = Splitter.on('/').splitToList(pattern);
    List<String> given = Splitter.on('/').splitToList(path);
    if (wanted.size() != given.size()) {
      return Optional.empty();
    }
    ImmutableMap.Builder<String, String> values = ImmutableMap.builder();
    for (int at = 0; at < wanted.size(); at++) {
      String part = wanted.get(at);
      if (part.startsWith("{") && !given.get(at).isEmpty()) {
        values.put(
            part.substring(1, part.length() - 1),
            RequestFields.decode(given.get(at).replace("+", "%2B")));
      } else if (!part.equals(given.get(at))) {
        return Optional.empty();
      }
    }
    return Optional.of(values.buildOrThrow());
  }
}
