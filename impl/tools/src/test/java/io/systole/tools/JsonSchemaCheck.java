package io.systole.tools;

import io.systole.kernel.trace.Canonical;
import io.systole.kernel.trace.Json;
import io.systole.kernel.trace.JsonException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Validates JSON by a file of {@code schemas/json}. It knows only the keywords that those files use
 * and fails at any other. It also refuses members that the schema does not name.
 */
public final class JsonSchemaCheck {

  private final Json.Members root;

  private JsonSchemaCheck(Json.Members root) {
    this.root = root;
  }

  /** The violations of the schema of a command, each with its place. */
  public static List<String> problems(String command, String output)
      throws IOException, JsonException {
    Path file = JsonSchemasTest.FOLDER.resolve(JsonSchemasTest.fileName(command));
    Json.Members schema = (Json.Members) Json.parse(Files.readString(file));
    return new JsonSchemaCheck(schema).check(schema, Json.parse(output), "");
  }

  private List<String> check(Json schema, Json value, String at) {
    List<String> problems = new ArrayList<>();
    members(schema)
        .forEach((keyword, argument) -> {
          switch (keyword) {
            case "$ref" -> {
              String name = text(argument).substring("#/$defs/".length());
              problems.addAll(check(((Json.Members) root.get("$defs")).get(name), value, at));
            }
            case "properties" ->
                members(value)
                    .forEach((name, member) -> {
                      Json own = members(argument).get(name);
                      problems.addAll(
                          own == null
                              ? List.of(at + "/" + name + " is unknown")
                              : check(own, member, at + "/" + name));
                    });
            case "additionalProperties" ->
                members(value)
                    .forEach((name, member) ->
                        problems.addAll(check(argument, member, at + "/" + name)));
            case "items" ->
                items(value).forEach(item -> problems.addAll(check(argument, item, at + "[]")));
            default -> {
              if (!holds(keyword, argument, value)) {
                problems.add(at + " breaks " + keyword + " " + Canonical.json(argument));
              }
            }
          }
        });
    return problems;
  }

  private boolean holds(String keyword, Json argument, Json value) {
    return switch (keyword) {
      case "$schema", "$defs", "title" -> true;
      case "const" -> argument.equals(value);
      case "enum" -> items(argument).contains(value);
      case "format" -> text(value).matches("\\d{4}-\\d\\d-\\d\\dT[\\d:.]{8,}Z");
      case "required" ->
          items(argument).stream().allMatch(name -> members(value).containsKey(text(name)));
      case "oneOf" ->
          items(argument).stream().filter(one -> check(one, value, "").isEmpty()).count() == 1;
      case "type" ->
          (argument instanceof Json.Items ? items(argument) : List.of(argument))
              .stream().anyMatch(type -> isOfType(text(type), value));
      default -> throw new IllegalArgumentException("unknown keyword " + keyword);
    };
  }

  private static boolean isOfType(String type, Json value) {
    return switch (value) {
      case Json.Missing _ -> type.equals("null");
      case Json.Truth _ -> type.equals("boolean");
      case Json.Decimal number ->
          type.equals("number") || (type.equals("integer") && number.text().matches("-?\\d+"));
      case Json.Text _ -> type.equals("string");
      case Json.Items _ -> type.equals("array");
      case Json.Members _ -> type.equals("object");
    };
  }

  private static Map<String, Json> members(Json value) {
    return value instanceof Json.Members object ? object.members() : Map.of();
  }

  private static List<Json> items(Json value) {
    return value instanceof Json.Items array ? array.items() : List.of();
  }

  private static String text(Json value) {
    return value instanceof Json.Text text ? text.value() : "";
  }
}
