package io.systole.conformance;

import com.google.common.collect.ImmutableMap;
import io.systole.kernel.OmittedIfEmpty;
import io.systole.kernel.trace.Canonical;
import io.systole.protocol.transition.ActionStatuses;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The JSON Schema of a protocol's states, events and effects, made of its records. */
public final class ProtocolSchema {

  private final Map<String, Object> definitions = new TreeMap<>();

  private ProtocolSchema() {}

  /** The schema of a step as a program reports it, with one definition per line. */
  public static String of(Protocol protocol) {
    ProtocolSchema schema = new ProtocolSchema();
    List<Object> events = new ArrayList<>();
    for (Class<?> event : Types.variants(protocol.events())) {
      events.add(
          properties(
              ImmutableMap.of(
                  "action", ImmutableMap.of("const", event.getSimpleName()),
                  "args", schema.fields(event, false))));
    }
    schema.definitions.put("event", ImmutableMap.of("oneOf", events));
    Object step =
        ImmutableMap.of(
            "state", schema.of(protocol.states()),
            "effects", ImmutableMap.of("type", "array", "items", schema.of(protocol.effects())),
            "refused", ImmutableMap.of("type", "string"));
    return "{\"$schema\":\"https://json-schema.org/draft/2020-12/schema\",\n"
        + "\"title\":\"A step of the protocol "
        + protocol.word()
        + "\",\n"
        + "\"$ref\":\"#/$defs/event\",\"required\":[\"state\",\"effects\"],\n"
        + "\"properties\":"
        + Canonical.json(step)
        + ",\n\"$defs\":{\n"
        + schema.definitions.entrySet().stream()
            .map(one -> Canonical.json(one.getKey()) + ":" + Canonical.json(one.getValue()))
            .collect(Collectors.joining(",\n"))
        + "\n}}\n";
  }

  private Object of(Type type) {
    Class<?> raw = Types.raw(type);
    if (raw == Optional.class) {
      return ImmutableMap.of("oneOf", List.of(typed("null"), of(Types.at(type, 0))));
    }
    if (Map.class.isAssignableFrom(raw)) {
      return map(raw == ActionStatuses.class ? raw.getGenericSuperclass() : type);
    }
    if (Collection.class.isAssignableFrom(raw)) {
      return ImmutableMap.of("type", "array", "items", of(Types.at(type, 0)));
    }
    if (raw.isEnum()) {
      return ImmutableMap.of("enum", List.of(raw.getEnumConstants()));
    }
    if (raw.isRecord() || raw.isSealed()) {
      return defined(raw);
    }
    return typed(Types.isNumber(raw) ? "integer" : raw == boolean.class ? "boolean" : "string");
  }

  /** A map whose keys are not words is an array of pairs, unless it is empty. */
  private Object map(Type type) {
    Object value = of(Types.at(type, 1));
    Object pair = ImmutableMap.of("prefixItems", List.of(of(Types.at(type, 0)), value));
    return ImmutableMap.of(
        "type", List.of("object", "array"), "additionalProperties", value, "items", pair);
  }

  private Object defined(Class<?> type) {
    String name = type.getName().substring(type.getPackageName().length() + 1).replace('$', '.');
    if (definitions.putIfAbsent(name, "") == null) {
      definitions.put(name, definition(type));
    }
    return ImmutableMap.of("$ref", "#/$defs/" + name);
  }

  private Object definition(Class<?> type) {
    if (!type.isRecord()) {
      return ImmutableMap.of("oneOf", Types.variants(type).stream().map(this::defined).toList());
    }
    return Types.isWrapper(type)
        ? of(type.getRecordComponents()[0].getGenericType())
        : fields(type, Stream.of(type.getInterfaces()).anyMatch(Class::isSealed));
  }

  private Object fields(Class<?> type, boolean named) {
    Map<String, Object> fields = new LinkedHashMap<>();
    if (named) {
      fields.put("type", ImmutableMap.of("const", type.getSimpleName()));
    }
    List<String> required = new ArrayList<>(fields.keySet());
    for (RecordComponent component : type.getRecordComponents()) {
      fields.put(component.getName(), of(component.getGenericType()));
      if (!component.isAnnotationPresent(OmittedIfEmpty.class)) {
        required.add(component.getName());
      }
    }
    return properties(fields, required);
  }

  private static Object properties(Map<String, ?> fields) {
    return properties(fields, fields.keySet());
  }

  private static Object properties(Map<String, ?> fields, Collection<String> required) {
    return ImmutableMap.of("type", "object", "required", required, "properties", fields);
  }

  private static Object typed(String type) {
    return ImmutableMap.of("type", type);
  }
}
