package io.systole.testing;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.collect.ImmutableMap;
import com.google.common.primitives.Primitives;
import io.systole.conformance.TypeReflection;
import io.systole.kernel.OmittedIfEmpty;
import io.systole.kernel.trace.CanonicalJson;
import io.systole.protocol.transition.ActionStatuses;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives the JSON Schema of the text that {@link CanonicalJson} writes for a record. */
public final class RecordSchema {

  private final Map<String, Object> definitions = new TreeMap<>();
  private final Map<String, Class<?>> named = new TreeMap<>();
  private final ImmutableMap<Class<?>, Class<?>> substitutes;

  /**
   * @param substitutes for a class, the record that is written in its place
   */
  public RecordSchema(ImmutableMap<Class<?>, Class<?>> substitutes) {
    this.substitutes = substitutes;
  }

  /** The member {@code $defs} for all types so far, with one definition per line. */
  public String definitions() {
    return definitions.entrySet().stream()
        .map(one -> CanonicalJson.json(one.getKey()) + ":" + CanonicalJson.json(one.getValue()))
        .collect(Collectors.joining(",\n", "\"$defs\":{\n", "\n}"));
  }

  public void define(String name, Object schema) {
    definitions.put(name, schema);
  }

  /** The schema of a type. Records and sealed interfaces become definitions. */
  public Object of(Type type) {
    Class<?> raw = substitutes.getOrDefault(TypeReflection.raw(type), TypeReflection.raw(type));
    if (raw == OptionalInt.class || raw == OptionalLong.class) {
      return ImmutableMap.of("type", List.of("integer", "null"));
    }
    if (raw == double.class || raw == Double.class) {
      return typed("number");
    }
    if (raw == Instant.class) {
      return ImmutableMap.of("type", "string", "format", "date-time");
    }
    if (raw == Optional.class) {
      return ImmutableMap.of("oneOf", List.of(typed("null"), of(TypeReflection.at(type, 0))));
    }
    if (Map.class.isAssignableFrom(raw)) {
      return map(raw == ActionStatuses.class ? raw.getGenericSuperclass() : type);
    }
    if (Collection.class.isAssignableFrom(raw)) {
      return ImmutableMap.of("type", "array", "items", of(TypeReflection.at(type, 0)));
    }
    if (raw.isEnum()) {
      return ImmutableMap.of("enum", List.of(raw.getEnumConstants()));
    }
    if (raw.isRecord() || raw.isSealed()) {
      return defined(raw);
    }
    return typed(
        TypeReflection.isNumber(raw)
            ? "integer"
            : Primitives.unwrap(raw) == boolean.class ? "boolean" : "string");
  }

  /** A map whose keys are not words is an array of pairs, unless it is empty. */
  private Object map(Type type) {
    Object value = of(TypeReflection.at(type, 1));
    Object pair = ImmutableMap.of("prefixItems", List.of(of(TypeReflection.at(type, 0)), value));
    return ImmutableMap.of(
        "type", List.of("object", "array"), "additionalProperties", value, "items", pair);
  }

  private Object defined(Class<?> type) {
    String name = type.getName().substring(type.getPackageName().length() + 1).replace('$', '.');
    Class<?> other = named.putIfAbsent(name, type);
    checkState(other == null || other == type, "%s and %s have the same name", type, other);
    if (definitions.putIfAbsent(name, "") == null) {
      definitions.put(name, definition(type));
    }
    return ImmutableMap.of("$ref", "#/$defs/" + name);
  }

  private Object definition(Class<?> type) {
    if (!type.isRecord()) {
      return ImmutableMap.of(
          "oneOf",
          TypeReflection.variants(type).stream()
              .map(one -> one.isEnum() ? of(one) : defined(one))
              .toList());
    }
    return TypeReflection.isWrapper(type)
        ? of(type.getRecordComponents()[0].getGenericType())
        : fields(type, Stream.of(type.getInterfaces()).anyMatch(Class::isSealed));
  }

  public Object fields(Class<?> type, boolean variant) {
    Map<String, Object> fields = new LinkedHashMap<>();
    if (variant) {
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

  public static Object properties(Map<String, ?> fields) {
    return properties(fields, fields.keySet());
  }

  private static Object properties(Map<String, ?> fields, Collection<String> required) {
    return ImmutableMap.of("type", "object", "required", required, "properties", fields);
  }

  private static Object typed(String type) {
    return ImmutableMap.of("type", type);
  }
}
