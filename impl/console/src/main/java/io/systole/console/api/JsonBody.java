package io.systole.console.api;

import com.google.common.collect.ImmutableListMultimap;
import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.Strictness;
import io.systole.admin.AdminException;
import io.systole.admin.actions.EditBatch;
import io.systole.admin.catalog.ActionField;
import io.systole.console.actions.ActionType;
import io.systole.console.actions.Actions;
import io.systole.console.http.RequestFields;
import io.systole.console.web.RequestedEdit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Reads the fields of an action from a JSON object. */
final class JsonBody {

  private static final Gson STRICT = new GsonBuilder().setStrictness(Strictness.STRICT).create();

  static final String EDITS = "edits";
  static final ActionField BASIS =
      ActionField.option(
          ActionType.BASIS, ActionField.Shape.REQUIRED, "", "As the preview has given it.");

  private JsonBody() {}

  /** Edits to apply together, and the digest of the configuration that they were previewed on. */
  record Edits(List<RequestedEdit> edits, RequestFields basis) {}

  static RequestFields read(String body, ActionType action) throws AdminException {
    return read(object(body), fields(action, true));
  }

  static Edits edits(String body) throws AdminException {
    JsonObject object = object(body);
    JsonElement all = object.remove(EDITS);
    RequestFields basis = read(object, List.of(BASIS));
    require(all != null && all.isJsonArray(), EDITS, "an array");
    List<RequestedEdit> edits = new ArrayList<>();
    for (JsonElement one : all.getAsJsonArray()) {
      try {
        require(
            edits.size() < EditBatch.MAX_EDITS,
            EDITS,
            "an array of at most " + EditBatch.MAX_EDITS);
        edits.add(edit(one));
      } catch (AdminException e) {
        throw AdminException.usage(
            "edit " + (edits.size() + 1) + ": " + e.getMessage(), e.remedy());
      }
    }
    return new Edits(edits, basis);
  }

  private static RequestedEdit edit(JsonElement one) throws AdminException {
    require(one.isJsonObject(), EDITS, "an array of objects");
    Map<String, JsonElement> parts = one.getAsJsonObject().asMap();
    Api.requireKnown(parts.keySet(), List.of("action", "fields"));
    ActionType action =
        Actions.named(text("action", parts.getOrDefault("action", JsonNull.INSTANCE)));
    JsonElement fields = parts.getOrDefault("fields", new JsonObject());
    require(fields.isJsonObject(), "fields", "an object");
    return new RequestedEdit(action.name(), read(fields.getAsJsonObject(), action.fields()));
  }

  private static RequestFields read(JsonObject object, List<ActionField> fields)
      throws AdminException {
    Api.requireKnown(object.keySet(), fields.stream().map(ActionField::name).toList());
    ImmutableListMultimap.Builder<String, String> values = ImmutableListMultimap.builder();
    for (ActionField field : fields) {
      JsonElement value = object.get(field.name());
      if (value != null && !value.isJsonNull()) {
        values.putAll(values(field, value).values());
      }
    }
    return RequestFields.bounded(values.build());
  }

  /** The fields that a request may have. {@code applied} is false for a preview request. */
  static List<ActionField> fields(ActionType action, boolean applied) {
    List<ActionField> fields = new ArrayList<>(action.fields());
    if (action.needsConfirmation()) {
      fields.add(
          ActionField.option(
              ActionType.CONFIRM,
              ActionField.Shape.OPTIONAL,
              "",
              "The name of the node once more."));
    }
    if (applied) {
      fields.add(BASIS);
    }
    return fields;
  }

  private static JsonObject object(String body) throws AdminException {
    try {
      if (STRICT.fromJson(body, JsonElement.class) instanceof JsonObject object) {
        return object;
      }
      throw AdminException.usage("the body is no JSON object", "");
    } catch (JsonParseException e) {
      throw AdminException.usage("the body is no valid JSON", "");
    }
  }

  private static RequestFields values(ActionField field, JsonElement value) throws AdminException {
    String name = field.name();
    ImmutableListMultimap.Builder<String, String> values = ImmutableListMultimap.builder();
    switch (field.shape()) {
      case REQUIRED, OPTIONAL -> values.put(name, text(name, value));
      case FLAG -> {
        require(
            value.isJsonPrimitive() && value.getAsJsonPrimitive().isBoolean(),
            name,
            "true or false");
        values.put(name, value.getAsString());
      }
      case LIST -> {
        require(value.isJsonArray(), name, "an array");
        for (JsonElement item : value.getAsJsonArray()) {
          values.put(name, text(name, item));
        }
      }
      case PAIRS, NEW_PAIRS -> {
        require(value.isJsonObject(), name, "an object");
        for (Map.Entry<String, JsonElement> pair : value.getAsJsonObject().entrySet()) {
          String inner = name + "." + pair.getKey();
          values.put(inner, pair.getValue().isJsonNull() ? "" : text(inner, pair.getValue()));
        }
      }
    }
    return new RequestFields(values.build());
  }

  private static String text(String name, JsonElement value) throws AdminException {
    require(value.isJsonPrimitive(), name, "a string");
    return value.getAsString();
  }

  private static void require(boolean holds, String name, String form) throws AdminException {
    if (!holds) {
      throw AdminException.usage("the field '" + name + "' must be " + form, "");
    }
  }
}
