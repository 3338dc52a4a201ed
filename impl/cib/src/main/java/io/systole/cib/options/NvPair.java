package io.systole.cib.options;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.xml.Element;
import java.util.Map;
import java.util.Optional;

/**
 * A name and value pair of a set of options or attributes, as written. {@link AttributeSets} finds
 * the effective value, by references, rules and scores.
 *
 * @param element the {@code <nvpair>}
 */
public record NvPair(Element element) {
  public static final String TAG = "nvpair";

  public static Element of(String id, String name, String value) {
    return Element.of(TAG, "id", id, "name", name, "value", value);
  }

  /** A new set. Each pair's id is the set's id, a hyphen and the pair's name. */
  public static Element set(SetKind kind, String id, Map<String, String> values) {
    Element.Builder set = Element.builder(kind.tag()).attribute("id", id);
    values.forEach((name, value) -> set.child(of(id + "-" + name, name, value)));
    return set.build();
  }

  public static ImmutableList<NvPair> in(Element set) {
    return set.children(TAG).stream().map(NvPair::new).collect(toImmutableList());
  }

  /** The first pair of a set that has this name. */
  public static Optional<NvPair> named(Element set, String name) {
    return in(set).stream().filter(pair -> pair.name().equals(name)).findFirst();
  }

  /** The pair's name; empty if the pair only refers to another pair. */
  public String name() {
    return element.attribute("name", "");
  }

  public String value() {
    return element.attribute("value", "");
  }
}
