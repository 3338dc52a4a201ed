package io.systole.console.web;

import com.google.common.collect.ImmutableMap;
import io.systole.admin.AdminException;
import io.systole.console.http.HttpRefusal;
import io.systole.console.http.IncomingRequest;
import io.systole.console.http.Response;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Refuses cross-site requests, and adds the security headers to responses. */
final class CrossSiteGuard {

  private static final ImmutableMap<String, String> HEADERS =
      ImmutableMap.of(
          "Content-Security-Policy",
          "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
              + " connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'",
          "X-Content-Type-Options",
          "nosniff",
          "Referrer-Policy",
          "same-origin",
          "Cross-Origin-Opener-Policy",
          "same-origin",
          "Cross-Origin-Resource-Policy",
          "same-origin",
          "Cache-Control",
          "no-store");

  private CrossSiteGuard() {}

  static void requireOwnSite(ConsoleAddress address, IncomingRequest incoming) throws HttpRefusal {
    String host = incoming.header("host").orElse("");
    if (!address.accepts(host)) {
      throw new HttpRefusal(
          421,
          AdminException.Kind.NOT_ALLOWED,
          "this console does not answer to that host name",
          "Start it with --name for each name that browsers use.");
    }
    String site = incoming.header("sec-fetch-site").orElse("none");
    boolean followsLink =
        incoming.method().equals("GET")
            && incoming.header("sec-fetch-dest").orElse("").equals("document");
    if (incoming.header("origin").filter(origin -> !address.isOrigin(origin, host)).isPresent()
        || !(site.equals("none") || site.equals("same-origin") || followsLink)) {
      throw forbidden("the request comes from another site", "");
    }
  }

  /** Checks a POST's CSRF token. API tokens are exempt, as browsers never add them unasked. */
  static void requireCsrf(Request request) throws AdminException {
    if (!request.incoming().method().equals("POST")
        || request.identity().filter(Identity::isSession).isEmpty()) {
      return;
    }
    Optional<String> header = request.incoming().header("x-csrf-token");
    String given =
        header.isPresent() ? header.get() : request.fields().optional(Request.CSRF).orElse("");
    if (!MessageDigest.isEqual(
        given.getBytes(StandardCharsets.UTF_8), request.csrf().getBytes(StandardCharsets.UTF_8))) {
      throw forbidden("the form is not of this session", "Load the page again.");
    }
  }

  static Response restricted(Response response) {
    Map<String, String> headers = new LinkedHashMap<>(HEADERS);
    headers.putAll(response.headers());
    return new Response(
        response.status(), ImmutableMap.copyOf(headers), response.body(), response.stream());
  }

  private static HttpRefusal forbidden(String problem, String remedy) {
    return new HttpRefusal(403, AdminException.Kind.NOT_ALLOWED, problem, remedy);
  }
}
