package io.systole.console.api;

import io.systole.admin.AdminException;
import io.systole.console.web.Request;
import io.systole.console.web.Route;
import java.util.List;

/**
 * A read-only endpoint of the API.
 *
 * @param path the path below {@link Api#ROOT}
 * @param command the name of the command that prints the same result
 * @param parameters the names of the query parameters, which are all optional
 */
record ReadOnlyEndpoint(
    String path, String command, List<String> parameters, Asker asker, boolean waits) {

  @FunctionalInterface
  interface Asker {
    Record ask(Request request) throws AdminException;
  }

  static ReadOnlyEndpoint of(String path, String command, Asker asker, String... parameters) {
    return new ReadOnlyEndpoint(path, command, List.of(parameters), asker, false);
  }

  /**
   * Marks a slow endpoint, which is exempt from the console's limit on concurrent requests.
   * Otherwise slow requests could use up that limit and block all others.
   */
  ReadOnlyEndpoint waiting() {
    return new ReadOnlyEndpoint(path, command, parameters, asker, true);
  }

  Route route() {
    return Route.get(
            Api.ROOT + path,
            request -> {
              Api.requireKnown(request.fields().values().keySet(), parameters);
              return Api.json(asker.ask(request));
            })
        .as(waits ? Route.Kind.LONG : Route.Kind.QUESTION);
  }
}
