package io.systole.console.api;

import com.google.gson.Gson;
import io.systole.admin.AdminException;
import io.systole.admin.catalog.ActionField;
import io.systole.console.actions.ActionType;
import io.systole.console.actions.Actions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Describes the API in OpenAPI 3.1, from the lists of read-only endpoints and of actions. */
final class OpenApi {

  private static final String JSON = "application/json";
  private static final Pattern SEGMENT = Pattern.compile("\\{(\\w+)}");
  private static final Map<String, Object> STRING = of("type", "string");

  private OpenApi() {}

  static String document() {
    Map<String, Object> paths = new LinkedHashMap<>();
    for (ReadOnlyEndpoint question : ReadOnlyEndpoints.ALL) {
      String summary = "The result of: systole " + question.command();
      Object result = of("$ref", "schemas/" + schemaFile(question) + "#/properties/result");
      paths.put(
          question.path(),
          get(question.path(), summary, content(JSON, result), question.parameters()));
    }
    for (ActionType action : Actions.ALL) {
      paths.put("/actions/" + action.name() + "/preview", post(action, false));
      paths.put("/actions/" + action.name(), post(action, true));
    }
    paths.put(Api.BATCH + "/preview", batch(false));
    paths.put(Api.BATCH, batch(true));
    String events = "Server-sent events: change, unavailable, alive and expired";
    Object any = content(JSON, of("type", "object"));
    paths.put("/events", get("/events", events, content("text/event-stream", STRING), List.of()));
    paths.put("/openapi.json", get("/openapi.json", "This document", any, List.of()));
    paths.put("/schemas/{file}", get("/schemas/{file}", "The schema of a result", any, List.of()));
    return new Gson()
        .toJson(
            of(
                "openapi", "3.1.0",
                "info", of("title", "Systole", "version", "1"),
                "servers", List.of(of("url", Api.ROOT)),
                "security", List.of(of("token", List.of())),
                "paths", paths,
                "components",
                    of(
                        "securitySchemes",
                        of("token", of("type", "http", "scheme", "bearer")),
                        "schemas",
                        schemas())));
  }

  static String schemaFile(ReadOnlyEndpoint question) {
    return question.command().replaceAll(" -*", "-") + ".json";
  }

  private static Object schemas() {
    Object kind = of("enum", List.of(AdminException.Kind.values()));
    Object preview =
        record(
            of(
                "difference",
                record(of("items", array(of("type", "object")))),
                "plan",
                of("$ref", "schemas/plan.json#/properties/result"),
                ActionType.BASIS,
                STRING,
                "steps",
                array(STRING),
                "notes",
                array(STRING),
                "warnings",
                array(STRING)));
    return of(
        "Problem", record(of("kind", kind, "problem", STRING, "remedy", STRING)),
        "Previewed", record(of("command", STRING, "preview", preview)),
        "Applied", record(of("command", STRING, "notices", array(STRING))));
  }

  private static Object get(String path, String summary, Object content, List<String> query) {
    List<Object> parameters = new ArrayList<>();
    SEGMENT
        .matcher(path)
        .results()
        .forEach(name ->
            parameters.add(
                of("name", name.group(1), "in", "path", "required", true, "schema", STRING)));
    query.forEach(name -> parameters.add(of("name", name, "in", "query", "schema", STRING)));
    Map<String, Object> operation = operation("get" + path, summary, content);
    operation.put("parameters", parameters);
    return of("get", operation);
  }

  private static Object post(ActionType action, boolean applied) {
    Map<String, Object> properties = new LinkedHashMap<>();
    List<String> required = new ArrayList<>();
    for (ActionField field : JsonBody.fields(action, applied)) {
      Map<String, Object> schema = new LinkedHashMap<>(schema(field.shape()));
      schema.put("description", field.help());
      if (!field.choices().isEmpty()) {
        schema.put("enum", field.choices());
      }
      properties.put(field.name(), schema);
      if (field.shape() == ActionField.Shape.REQUIRED) {
        required.add(field.name());
      }
    }
    Object body = of("type", "object", "properties", properties, "required", required);
    return post(action.name(), action.summary(), body, applied);
  }

  private static Object batch(boolean applied) {
    Object edit =
        record(
            of(
                "action",
                of("enum", Actions.ALL.stream().map(ActionType::name).toList()),
                "fields",
                of("type", "object")));
    Map<String, Object> properties = of(JsonBody.EDITS, array(edit));
    if (applied) {
      properties.put(ActionType.BASIS, STRING);
    }
    return post("batch", "Make several edits as one change", record(properties), applied);
  }

  private static Object post(String name, String summary, Object body, boolean applied) {
    Map<String, Object> operation =
        applied
            ? operation(name, summary, component("Applied"))
            : operation("preview-" + name, "Preview: " + summary, component("Previewed"));
    operation.put("requestBody", of("required", true, "content", content(JSON, body)));
    return of("post", operation);
  }

  private static Map<String, Object> schema(ActionField.Shape shape) {
    return switch (shape) {
      case REQUIRED, OPTIONAL -> STRING;
      case FLAG -> of("type", "boolean");
      case LIST -> array(STRING);
      case PAIRS, NEW_PAIRS ->
          of("type", "object", "additionalProperties", of("type", List.of("string", "null")));
    };
  }

  private static Map<String, Object> operation(String id, String summary, Object content) {
    return of(
        "operationId", id.replace("}", "").replaceAll("\\W+", "-"),
        "summary", summary,
        "responses",
            of(
                "200", of("description", "Success", "content", content),
                "default", of("description", "Failure", "content", component("Problem"))));
  }

  private static Object component(String name) {
    return content(JSON, of("$ref", "#/components/schemas/" + name));
  }

  private static Object content(String type, Object schema) {
    return of(type, of("schema", schema));
  }

  private static Map<String, Object> array(Object items) {
    return of("type", "array", "items", items);
  }

  private static Object record(Map<String, Object> properties) {
    return of(
        "type", "object", "required", List.copyOf(properties.keySet()), "properties", properties);
  }

  private static Map<String, Object> of(Object... pairs) {
    Map<String, Object> object = new LinkedHashMap<>();
    for (int at = 0; at < pairs.length; at += 2) {
      object.put(pairs[at].toString(), pairs[at + 1]);
    }
    return object;
  }
}
