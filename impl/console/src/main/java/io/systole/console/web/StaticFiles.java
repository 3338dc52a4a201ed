package io.systole.console.web;

import com.google.common.collect.ImmutableMap;
import com.google.common.hash.Hashing;
import io.systole.admin.AdminException;
import io.systole.console.http.Response;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Serves the resources in {@code io/systole/console/static} as {@code /static/NAME}. */
public final class StaticFiles {

  private static final Pattern NAME = Pattern.compile("[a-z0-9-]+\\.(css|js|svg)");
  private static final ImmutableMap<String, String> TYPES =
      ImmutableMap.of("css", "text/css", "js", "text/javascript", "svg", "image/svg+xml");

  private StaticFiles() {}

  public static Route route() {
    return Route.get("/static/{name}", StaticFiles::file).as(Route.Kind.OPEN);
  }

  private static Response file(Request request) throws AdminException {
    Matcher name = NAME.matcher(request.segment("name"));
    try (InputStream in =
        name.matches()
            ? StaticFiles.class.getResourceAsStream("/io/systole/console/static/" + name.group())
            : null) {
      if (in == null) {
        throw new AdminException(AdminException.Kind.NO_SUCH, "there is no such file", "");
      }
      byte[] content = in.readAllBytes();
      String tag = "\"" + Hashing.sha256().hashBytes(content) + "\"";
      boolean known = request.incoming().header("if-none-match").filter(tag::equals).isPresent();
      return Response.of(
              TYPES.get(name.group(1)) + "; charset=utf-8", known ? new byte[0] : content)
          .withStatus(known ? 304 : 200)
          .withHeader("ETag", tag)
          .withHeader("Cache-Control", "no-cache");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
