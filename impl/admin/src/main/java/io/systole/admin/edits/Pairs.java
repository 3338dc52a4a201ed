package io.systole.admin.edits;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import io.systole.admin.AdminException;
import io.systole.admin.access.CibFragments;
import io.systole.cib.resources.SetKind;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Reads and writes the names and values of an element. Sets with rules are left alone. */
public final class Pairs {

  private Pairs() {}

  /** Reads words of the form {@code NAME=VALUE}. */
  public static ImmutableMap<String, String> parse(List<String> words) throws AdminException {
    Map<String, String> pairs = new LinkedHashMap<>();
    for (String word : words) {
      int sign = word.indexOf('=');
      if (sign <= 0) {
        throw AdminException.usage("'" + word + "' is no setting", "Write it as NAME=VALUE.");
      }
      String name = word.substring(0, sign);
      if (pairs.put(name, word.substring(sign + 1)) != null) {
        throw AdminException.usage("'" + name + "' is set twice", "Give one value.");
      }
    }
    return ImmutableMap.copyOf(pairs);
  }

  /** Writes {@code NAME=VALUE} for each pair, after {@code option} unless that is empty. */
  static List<String> words(String option, Map<String, String> pairs) {
    return pairs.entrySet().stream()
        .flatMap(pair -> Stream.of(option, pair.getKey() + "=" + pair.getValue()))
        .filter(word -> !word.isEmpty())
        .toList();
  }

  /** The values that an element sets without a condition. */
  public static ImmutableMap<String, String> of(Element owner, SetKind kind) {
    Map<String, String> values = new LinkedHashMap<>();
    owner.children(kind.tag()).stream()
        .filter(CibFragments::isPlainSet)
        .flatMap(set -> set.children("nvpair").stream())
        .filter(pair -> pair.has("name"))
        .forEach(
            pair -> values.putIfAbsent(pair.attribute("name", ""), pair.attribute("value", "")));
    return ImmutableMap.copyOf(values);
  }

  /** Sets values, and removes those whose new value is empty. */
  static Element updated(Draft draft, Element owner, SetKind kind, Map<String, String> values) {
    return updated(draft, owner, Element.of(kind.tag(), "id", setId(owner, kind)), values);
  }

  /**
   * The same, with the set that receives new names.
   *
   * @param home an empty set. If the owner has none with its id, the first plain set serves, but
   *     for cluster options, whose other sets belong to agents
   */
  static Element updated(Draft draft, Element owner, Element home, Map<String, String> values) {
    Set<String> found = new HashSet<>();
    List<Element> children = new ArrayList<>();
    int target = -1;
    for (Element child : owner.children()) {
      if (!child.is(home.name()) || !CibFragments.isPlainSet(child)) {
        children.add(child);
        continue;
      }
      Element set =
          child.withChildren(
              child.children().stream().flatMap(pair -> updated(pair, values, found)).toList());
      if (child.id().equals(home.id()) || (target < 0 && !home.is(SetKind.CLUSTER_OPTIONS.tag()))) {
        target = children.size();
      }
      children.add(set);
    }
    Map<String, String> added =
        Maps.filterEntries(
            values, one -> !found.contains(one.getKey()) && !one.getValue().isEmpty());
    if (!added.isEmpty() && target < 0) {
      // The members of a group or clone come last.
      children.add(firstMember(children), filled(draft, draft.withFreeIds(home), added));
    } else if (!added.isEmpty()) {
      children.set(target, filled(draft, children.get(target), added));
    }
    return owner.withChildren(children);
  }

  private static int firstMember(List<Element> children) {
    int at = Iterables.indexOf(children, CibFragments::isResource);
    return at < 0 ? children.size() : at;
  }

  private static Stream<Element> updated(
      Element pair, Map<String, String> values, Set<String> found) {
    String name = pair.attribute("name", "");
    String value = values.get(name);
    if (value == null) {
      return Stream.of(pair);
    }
    found.add(name);
    return value.isEmpty() ? Stream.empty() : Stream.of(pair.with("value", value));
  }

  /** Adds a set to a new element. An empty value stays. */
  static Element added(Draft draft, Element owner, SetKind kind, Map<String, String> values) {
    return values.isEmpty()
        ? owner
        : owner.plus(
            filled(draft, Element.of(kind.tag(), "id", draft.freeId(setId(owner, kind))), values));
  }

  private static Element filled(Draft draft, Element set, Map<String, String> values) {
    Stream<Element> pairs =
        values.entrySet().stream()
            .map(one ->
                Element.of(
                    "nvpair",
                    "id",
                    draft.freeId(set.id() + "-" + one.getKey()),
                    "name",
                    one.getKey(),
                    "value",
                    one.getValue()));
    return set.withChildren(Stream.concat(set.children().stream(), pairs).toList());
  }

  private static String setId(Element owner, SetKind kind) {
    if (owner.is("node")) {
      return "nodes-" + owner.id() + (kind == SetKind.UTILIZATION ? "-utilization" : "");
    }
    return owner.id() + "-" + kind.tag();
  }
}
