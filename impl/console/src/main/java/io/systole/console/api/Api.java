package io.systole.console.api;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.InstallationPaths;
import io.systole.admin.NameSuggestions;
import io.systole.admin.json.RecordJson;
import io.systole.console.actions.ActionType;
import io.systole.console.actions.Actions;
import io.systole.console.actions.ActionsToPreview;
import io.systole.console.http.RequestFields;
import io.systole.console.http.Response;
import io.systole.console.web.CibChangeStream;
import io.systole.console.web.Request;
import io.systole.console.web.Route;
import io.systole.node.secrets.SecretRedactor;
import io.systole.xml.Element;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Collection;
import java.util.List;

/** The routes of the API. */
public final class Api {

  static final String ROOT = "/api/v1";

  /** The path that applies several edits as one change. */
  static final String BATCH = "/actions/batch";

  record Problem(AdminException.Kind kind, String problem, String remedy) {}

  private Api() {}

  public static ImmutableList<Route> routes() {
    ImmutableList.Builder<Route> routes = ImmutableList.builder();
    ReadOnlyEndpoints.ALL.forEach(question -> routes.add(question.route()));
    for (ActionType action : Actions.ALL) {
      String path = ROOT + "/actions/" + action.name();
      routes.add(
          Route.post(
                  path + "/preview",
                  request -> json(action.preview(request, fields(action, request))))
              .as(Route.Kind.QUESTION),
          Route.post(path, request -> json(action.apply(request, fields(action, request)))));
    }
    return routes
        .add(Route.post(ROOT + BATCH + "/preview", Api::previewBatch).as(Route.Kind.QUESTION))
        .add(Route.post(ROOT + BATCH, Api::applyBatch))
        .add(Route.get(ROOT + "/events", CibChangeStream::of).as(Route.Kind.LONG))
        .add(
            Route.get(ROOT + "/openapi.json", _ -> Response.json(OpenApi.document()))
                .as(Route.Kind.OPEN))
        .add(Route.get(ROOT + "/schemas/{file}", Api::schema).as(Route.Kind.OPEN))
        .build();
  }

  public static Response failure(int status, AdminException failure) {
    Response response =
        json(new Problem(failure.kind(), failure.getMessage(), failure.remedy()))
            .withStatus(status);
    return status == 401 ? response.withHeader("WWW-Authenticate", "Bearer") : response;
  }

  static Response json(Record result) {
    return Response.json(
        RecordJson.of(
            result,
            part ->
                part instanceof Element xml
                    ? Request.withoutSecrets(xml)
                    : SecretRedactor.in(part)));
  }

  /** Fails for an unknown field name, so that a misspelt field is not ignored. */
  static void requireKnown(Collection<String> given, List<String> known) throws AdminException {
    for (String name : given) {
      if (!known.contains(name)) {
        throw AdminException.usage(
            "there is no field '" + name + "'", NameSuggestions.sentence(name, known));
      }
    }
  }

  private static RequestFields fields(ActionType action, Request request) throws AdminException {
    return JsonBody.read(request.incoming().body(), action);
  }

  private static Response previewBatch(Request request) throws AdminException {
    return json(
        ActionsToPreview.of(request, JsonBody.edits(request.incoming().body()).edits())
            .preview(request));
  }

  private static Response applyBatch(Request request) throws AdminException {
    ActionsToPreview.requireRightToApply(request);
    JsonBody.Edits body = JsonBody.edits(request.incoming().body());
    return json(
        ActionsToPreview.of(request, body.edits())
            .apply(request, body.basis().required(ActionType.BASIS)));
  }

  private static Response schema(Request request) throws AdminException {
    String name = request.segment("file");
    if (ReadOnlyEndpoints.ALL.stream()
        .noneMatch(question -> OpenApi.schemaFile(question).equals(name))) {
      throw AdminException.noSuch("schema", name, List.of());
    }
    try {
      return Response.json(
          Files.readString(InstallationPaths.home().resolve("schemas/json").resolve(name)).strip());
    } catch (IOException e) {
      throw new AdminException(
          AdminException.Kind.NOT_INSTALLED, "the schema " + name + " is not installed", "");
    }
  }
}
