package io.systole.conformance;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.CibVersion;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.graph.TransitionGraph;
import io.systole.kernel.NodeName;
import io.systole.kernel.OmittedIfEmpty;
import io.systole.kernel.trace.CanonicalJson;
import io.systole.kernel.trace.Json;
import io.systole.protocol.fencing.FenceDevice;
import io.systole.protocol.fencing.FencingEvent;
import io.systole.protocol.fencing.FencingLevel;
import io.systole.protocol.fencing.FencingMessage;
import io.systole.protocol.fencing.Offer;
import io.systole.protocol.transition.ActionStatus;
import io.systole.protocol.transition.TransitionOutcome;
import io.systole.protocol.transition.TransitionRun;
import io.systole.xml.Digest;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * Reads the values of a trace back into records: the reverse of {@link CanonicalJson}. A trace has
 * only the version and the digests of a CIB, so a CIB is read as a placeholder.
 */
final class TraceRecordReader {

  private static final Pattern CIB = Pattern.compile("Cib\\[(\\S+) (\\w{32}) (\\w{32})\\]");

  private final Set<NodeName> nodes = new TreeSet<>();
  private final Set<String> devices = new TreeSet<>();
  private final Map<String, String> configurations = new HashMap<>();

  Set<NodeName> nodes() {
    return nodes;
  }

  Set<String> devices() {
    return devices;
  }

  /** Maps a CIB's digest to its configuration's digest. An unknown digest maps to itself. */
  String configuration(Digest digest) {
    return configurations.getOrDefault(digest.toString(), digest.toString());
  }

  static String configuration(Cib standIn) {
    return standIn.configuration().id();
  }

  /**
   * Reads a value.
   *
   * @throws IllegalArgumentException if the JSON does not fit the type; the message has the path
   */
  Object read(Json json, Type type) {
    Class<?> raw = TypeReflection.raw(type);
    if (raw == Optional.class) {
      return Optional.of(json)
          .filter(TraceRecordReader::isThere)
          .map(some -> read(some, TypeReflection.at(type, 0)));
    }
    if (Map.class.isAssignableFrom(raw)) {
      return map(json, type);
    }
    if (Collection.class.isAssignableFrom(raw)) {
      List<Object> items =
          items(json).stream().map(item -> read(item, TypeReflection.at(type, 0))).toList();
      return collection(items, raw);
    }
    if (raw.isSealed() && raw.isInterface()) {
      return TypeReflection.variants(raw).stream()
          .filter(one -> one.isEnum() && json instanceof Json.Text)
          .findFirst()
          .map(constants -> plain(json, constants))
          .orElseGet(() -> variant(text(members(json).get("type")), json, raw));
    }
    return raw.isRecord() ? record(json, raw) : plain(json, raw);
  }

  Object variant(String name, Json json, Class<?> sealed) {
    if (sealed == CibEdit.class && name.equals("Patch")) {
      return new CibEdit.Bump(); // it is about the whole CIB, too, which is all that matters
    }
    return record(
        json,
        TypeReflection.variants(sealed).stream()
            .filter(variant -> variant.getSimpleName().equals(name))
            .findFirst()
            .orElseThrow(() -> wrong(new Json.Text(name), "kind of " + sealed.getSimpleName())));
  }

  private Object record(Json json, Class<?> type) {
    if (type == TransitionRun.class) {
      return run(members(json));
    }
    RecordComponent[] components = type.getRecordComponents();
    Object[] values = new Object[components.length];
    for (int i = 0; i < values.length; i++) {
      String name = components[i].getName();
      try {
        Json value = TypeReflection.isWrapper(type) ? json : members(json).get(name);
        boolean omittedNumber =
            components[i].getType() == long.class
                && components[i].isAnnotationPresent(OmittedIfEmpty.class)
                && !isThere(value);
        values[i] = omittedNumber ? (Object) 0L : read(value, components[i].getGenericType());
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
      }
    }
    return noted(TypeReflection.make(type, values));
  }

  private Object noted(Object value) {
    switch (value) {
      case NodeName node -> nodes.add(node);
      case FenceDevice device -> devices.add(device.id());
      case Offer offer -> devices.add(offer.device());
      case FencingLevel level -> devices.addAll(level.devices());
      case FencingMessage.Execute order -> devices.add(order.device());
      case FencingEvent.DeviceAnswered answer -> devices.add(answer.device());
      default -> {}
    }
    return value;
  }

  private TransitionRun run(Json.Members run) {
    TreeMap<Integer, ActionStatus> status = new TreeMap<>();
    members(run.get("status"))
        .members()
        .forEach((id, is) -> status.put(Integer.valueOf(id), ActionStatus.valueOf(text(is))));
    return TransitionRun.at(
        (TransitionGraph) record(run.get("graph"), TransitionGraph.class),
        status,
        Optional.of(run.get("end"))
            .filter(TraceRecordReader::isThere)
            .map(end -> TransitionOutcome.valueOf(text(end))));
  }

  private Object map(Json json, Type type) {
    Map<Object, Object> pairs = new LinkedHashMap<>();
    Type keys = TypeReflection.at(type, 0);
    Type values = TypeReflection.at(type, 1);
    if (json instanceof Json.Members(ImmutableMap<String, Json> members)) {
      members.forEach((key, value) ->
          pairs.put(
              read(
                  TypeReflection.isNumber(keys) ? new Json.Decimal(key) : new Json.Text(key), keys),
              read(value, values)));
    } else {
      for (Json pair : items(json)) {
        if (items(pair).size() != 2) {
          throw wrong(pair, "pair");
        }
        pairs.put(read(items(pair).getFirst(), keys), read(items(pair).getLast(), values));
      }
    }
    if (TypeReflection.raw(type) == ImmutableMap.class) {
      return ImmutableMap.copyOf(pairs);
    }
    ImmutableSortedMap<Object, Object> sorted = ImmutableSortedMap.copyOf(pairs);
    return TypeReflection.raw(type) == TreePMap.class ? TreePMap.fromSortedMap(sorted) : sorted;
  }

  private static Object collection(List<Object> items, Class<?> type) {
    if (type == ImmutableList.class) {
      return ImmutableList.copyOf(items);
    }
    if (type == ImmutableSet.class) {
      return ImmutableSet.copyOf(items);
    }
    ImmutableSortedSet<Object> sorted = ImmutableSortedSet.copyOf(items);
    return type == TreePSet.class ? TreePSet.fromSortedSet(sorted) : sorted;
  }

  private Object plain(Json json, Class<?> type) {
    if (TypeReflection.isNumber(type) && json instanceof Json.Decimal(String number)) {
      if (type == long.class || type == Long.class) {
        return Long.valueOf(number);
      }
      return Integer.valueOf(number);
    }
    if (type == boolean.class && json instanceof Json.Truth(boolean truth)) {
      return truth;
    }
    if (type.isPrimitive()) {
      throw wrong(json, type == boolean.class ? "truth value" : "number");
    }
    String text = text(json);
    if (type.isEnum()) {
      return Stream.of(type.getEnumConstants())
          .filter(constant -> ((Enum<?>) constant).name().equals(text))
          .findFirst()
          .orElseThrow(() -> wrong(json, type.getSimpleName()));
    }
    try {
      return switch (type.getSimpleName()) {
        case "String" -> text;
        case "Duration" -> Duration.parse(text);
        case "Element" -> Xml.parse(text);
        case "Cib" -> standIn(text);
        default -> throw wrong(json, type.getSimpleName());
      };
    } catch (XmlException | CibException | DateTimeParseException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  private Cib standIn(String text) throws CibException {
    Matcher parts = CIB.matcher(text);
    Optional<CibVersion> version =
        parts.matches() ? CibVersion.parse(parts.group(1)) : Optional.empty();
    if (version.isEmpty()) {
      throw wrong(new Json.Text(text), "CIB with a version and two digests");
    }
    configurations.put(parts.group(2), parts.group(3));
    return Cib.of(Element.of("cib").plus(Element.of("configuration", "id", parts.group(3))))
        .withVersion(version.get());
  }

  private static boolean isThere(Json json) {
    return !(json instanceof Json.Missing);
  }

  static Json.Members members(Json json) {
    if (json instanceof Json.Members members) {
      return members;
    }
    throw wrong(json, "object");
  }

  static ImmutableList<Json> items(Json json) {
    if (json instanceof Json.Items(ImmutableList<Json> items)) {
      return items;
    }
    throw wrong(json, "array");
  }

  static String text(Json json) {
    if (json instanceof Json.Text(String text)) {
      return text;
    }
    throw wrong(json, "string");
  }

  private static IllegalArgumentException wrong(Json json, String wanted) {
    return new IllegalArgumentException(
        Ascii.truncate(CanonicalJson.json(json), 80, "...") + " is no " + wanted);
  }
}
