package io.systole.console.web;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.console.http.ConsoleLimits;
import io.systole.console.http.IncomingRequest;
import io.systole.console.http.RequestFields;
import io.systole.console.http.Response;
import java.time.Duration;

/** The routes that log in and out. {@code PageRoutes} serves the form, at {@code GET /login}. */
public final class LoginRoutes {

  public static final String LOGIN = "/login";

  private LoginRoutes() {}

  public static ImmutableList<Route> routes() {
    return ImmutableList.of(
        Route.get(LOGIN + "/{key}", LoginRoutes::byLink).as(Route.Kind.OPEN),
        Route.post(LOGIN, LoginRoutes::byPassword).as(Route.Kind.OPEN),
        Route.post("/logout", LoginRoutes::logout).as(Route.Kind.LONG));
  }

  /** Redirects a browser to the login form, and afterwards back to the page that it wanted. */
  public static Response toForm(IncomingRequest incoming) {
    return Response.redirect(
        incoming.target().equals("/")
            ? LOGIN
            : LOGIN + "?next=" + RequestFields.encode(incoming.target()));
  }

  private static Response byLink(Request request) throws AdminException {
    if (request.incoming().method().equals("HEAD")) {
      return Response.text("");
    }
    return begun(
        request, request.site().logins().byLink(request.segment("key"), request.incoming().from()));
  }

  private static Response byPassword(Request request) throws AdminException {
    RequestFields form = request.fields();
    return begun(
        request,
        request
            .site()
            .logins()
            .byPassword(
                form.required("user"), form.required("password"), request.incoming().from()));
  }

  private static Response begun(Request request, String session) throws AdminException {
    // Browsers read "//host" and "/\host" as other sites.
    String next =
        request
            .fields()
            .optional("next")
            .filter(path -> path.matches("/(?!/)[!-\\[\\]-~]*"))
            .orElse("/");
    return withCookie(Response.redirect(next), request, session, ConsoleLimits.LONGEST_SESSION);
  }

  private static Response logout(Request request) {
    request.site().logins().end(request.identity().orElseThrow().key());
    return withCookie(Response.redirect(LOGIN), request, "", Duration.ZERO);
  }

  private static Response withCookie(
      Response response, Request request, String value, Duration age) {
    ConsoleAddress address = request.site().address();
    return response.withHeader(
        "Set-Cookie",
        address.cookie()
            + "="
            + value
            + "; Path=/; HttpOnly; SameSite=Lax; Max-Age="
            + age.toSeconds()
            + (address.tls() ? "; Secure" : ""));
  }
}
