package io.systole.tools;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Validates the output of a command by its file in {@code schemas/json}. */
public final class JsonSchemaCheck {

  private static final SchemaRegistry VALIDATORS =
      SchemaRegistry.withDefaultDialect(
          SpecificationVersion.DRAFT_2020_12,
          registry ->
              registry.schemaRegistryConfig(
                  SchemaRegistryConfig.builder().formatAssertionsEnabled(true).build()));

  private JsonSchemaCheck() {}

  /** The violations of the schema of a command, each with its place. */
  public static List<String> problems(String command, String output) throws IOException {
    Path file = JsonSchemasTest.FOLDER.resolve(JsonSchemasTest.fileName(command));
    JsonElement schema = JsonParser.parseString(Files.readString(file));
    tighten(schema);
    return VALIDATORS.getSchema(schema.toString()).validate(output, InputFormat.JSON).stream()
        .map(Object::toString)
        .toList();
  }

  /** The files leave room for later versions. This one prints no other members, and only UTC. */
  private static void tighten(JsonElement part) {
    if (part.isJsonArray()) {
      part.getAsJsonArray().forEach(JsonSchemaCheck::tighten);
    } else if (part instanceof JsonObject schema) {
      schema.asMap().values().forEach(JsonSchemaCheck::tighten);
      boolean typed = schema.has("type") && schema.get("type").isJsonPrimitive();
      if (typed && schema.has("properties")) {
        schema.addProperty("additionalProperties", false);
      }
      if (typed && schema.has("format")) {
        schema.addProperty("pattern", "Z$");
      }
    }
  }
}
