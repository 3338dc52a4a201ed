package io.systole.console.api;

import io.systole.admin.AdminException;
import io.systole.console.web.Request;
import io.systole.console.web.Route;
import java.util.List;

/**
 * A question of the API.
 *
 * @param path below {@link Api#ROOT}
 * @param command the words of the command that prints the same result
 * @param parameters of the query; all are optional
 */
record Question(String path, String command, List<String> parameters, Asker asker, boolean waits) {

  /** Computes the result. */
  @FunctionalInterface
  interface Asker {
    Record ask(Request request) throws AdminException;
  }

  static Question of(String path, String command, Asker asker, String... parameters) {
    return new Question(path, command, List.of(parameters), asker, false);
  }

  /** The same question, which waits for the cluster and limits itself. */
  Question waiting() {
    return new Question(path, command, parameters, asker, true);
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
