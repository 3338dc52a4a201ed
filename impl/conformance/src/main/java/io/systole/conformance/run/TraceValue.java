package io.systole.conformance.run;

import com.google.common.base.Ascii;
import com.google.common.base.Strings;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import com.google.common.primitives.Longs;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.trace.CanonicalJson;
import io.systole.kernel.trace.Json;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A JSON value of a trace. A part that is missing or has another type reads as empty. */
record TraceValue(Json json) {
  private static final int SHOWN_CHARACTERS = 60;
  private static final int CONTEXT_CHARACTERS = 30;

  static TraceValue of(Object... namesAndValues) {
    ImmutableMap.Builder<String, Json> members = ImmutableMap.builder();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      members.put(
          (String) namesAndValues[i],
          switch (namesAndValues[i + 1]) {
            case TraceValue value -> value.json();
            case Boolean truth -> new Json.Truth(truth);
            case Number number -> new Json.Decimal(number.toString());
            case Object other -> new Json.Text(other.toString());
          });
    }
    return new TraceValue(new Json.Members(members.buildOrThrow()));
  }

  TraceValue at(String... path) {
    Json part = json;
    for (String name : path) {
      part = part instanceof Json.Members members ? members.get(name) : Json.MISSING;
    }
    return new TraceValue(part);
  }

  TraceValue only(String... names) {
    return new TraceValue(new Json.Members(Maps.toMap(List.of(names), name -> at(name).json())));
  }

  TraceValue without(String name) {
    return new TraceValue(
        new Json.Members(ImmutableMap.copyOf(Maps.filterKeys(members(), n -> !n.equals(name)))));
  }

  ImmutableMap<String, Json> members() {
    return json instanceof Json.Members(var members) ? members : ImmutableMap.of();
  }

  List<TraceValue> items() {
    return json instanceof Json.Items(var items)
        ? items.stream().map(TraceValue::new).toList()
        : List.of();
  }

  /** The values of a map, which a trace writes as an object or as an array of pairs. */
  List<TraceValue> mapValues() {
    return Stream.concat(
            members().values().stream().map(TraceValue::new),
            items().stream().flatMap(pair -> pair.items().stream().skip(1)))
        .toList();
  }

  boolean isThere() {
    return !(json instanceof Json.Missing);
  }

  boolean isTrue() {
    return json instanceof Json.Truth(boolean truth) && truth;
  }

  boolean is(String word) {
    return text().equals(word);
  }

  String type() {
    return at("type").text();
  }

  String text() {
    return json instanceof Json.Text(String text) ? text : "";
  }

  long number() {
    Long number = json instanceof Json.Decimal(String text) ? Longs.tryParse(text) : null;
    return number == null ? 0 : number;
  }

  Optional<Epoch> epoch() {
    String coordinator = at("coordinator").text();
    return NodeName.isValid(coordinator) && at("number").number() >= 0
        ? Optional.of(new Epoch(at("number").number(), new NodeName(coordinator)))
        : Optional.empty();
  }

  Optional<Element> xml() {
    try {
      return Optional.of(Xml.parse(text()));
    } catch (XmlException _) {
      // Treat invalid XML as missing. The callers then skip the value.
      return Optional.empty();
    }
  }

  /**
   * Describes the first difference from the value that was sent. A message field that only one side
   * has is ignored, since sender and receiver may run different versions.
   */
  Optional<String> differenceFrom(TraceValue sent) {
    return json.equals(sent.json) ? Optional.empty() : difference("", sent, this);
  }

  private static Optional<String> difference(String path, TraceValue sent, TraceValue got) {
    if (sent.equals(got)) {
      return Optional.empty();
    }
    if (!sent.members().isEmpty() && !got.members().isEmpty() && sent.type().equals(got.type())) {
      Set<String> names =
          sent.type().isEmpty()
              ? Sets.union(sent.members().keySet(), got.members().keySet())
              : Sets.intersection(sent.members().keySet(), got.members().keySet());
      return names.stream()
          .flatMap(name -> difference(path + "." + name, sent.at(name), got.at(name)).stream())
          .findFirst();
    }
    List<TraceValue> before = sent.items();
    List<TraceValue> after = got.items();
    if (!before.isEmpty() && before.size() == after.size()) {
      return IntStream.range(0, before.size())
          .boxed()
          .flatMap(i -> difference(path + "[" + i + "]", before.get(i), after.get(i)).stream())
          .findFirst();
    }
    int common = Strings.commonPrefix(sent.toString(), got.toString()).length();
    int from = Math.max(0, common - CONTEXT_CHARACTERS);
    return Optional.of(
        (path.isEmpty() ? "it" : path.substring(path.startsWith(".") ? 1 : 0))
            + " is "
            + got.shown(from)
            + " and not "
            + sent.shown(from));
  }

  private String shown(int from) {
    return (from == 0 ? "" : "...")
        + Ascii.truncate(toString().substring(from), SHOWN_CHARACTERS, "...");
  }

  @Override
  public String toString() {
    return CanonicalJson.json(json);
  }
}
