package io.systole.cib.configuration;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Sets;
import io.systole.cib.options.NvPair;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Undoes one change by an administrator in a configuration, and keeps the later changes.
 *
 * @param cib the result, in the form of {@link ConfigurationFile#exported}
 * @param conflicts the elements that a later change has altered again; they stay as they are
 */
public record ChangeUndo(Element cib, ImmutableList<String> conflicts) {

  /**
   * Computes the current CIB {@code now} without one earlier change.
   *
   * @param before the CIB just before that change
   * @param after the CIB just after that change
   */
  public static ChangeUndo of(Element before, Element after, Element now) {
    Set<String> conflicts = new TreeSet<>();
    Element cib = undone(file(before), file(after), file(now), conflicts);
    return new ChangeUndo(cib, ImmutableList.copyOf(conflicts));
  }

  /**
   * Exports a CIB with all sections, even empty ones. Otherwise, undoing the addition of the first
   * tag would remove the whole {@code <tags>} section. That would conflict with tags added later.
   */
  private static Element file(Element cib) {
    Element file = ConfigurationFile.exported(cib);
    Element configuration = ConfigurationFile.configuration(file);
    return ConfigurationFile.withConfiguration(
        file,
        configuration.withChildren(
            ConfigurationFile.SECTIONS.stream()
                .map(name -> configuration.child(name).orElse(Element.of(name)))
                .toList()));
  }

  private static Element undone(Element before, Element after, Element now, Set<String> conflicts) {
    if (before.equals(after) || now.equals(after)) {
      return before.equals(after) ? now : before;
    }
    Element result = now;
    for (String name : Sets.union(before.attributes().keySet(), after.attributes().keySet())) {
      Optional<String> old = before.attribute(name);
      if (now.attribute(name).equals(after.attribute(name))) {
        result = old.isPresent() ? result.with(name, old.get()) : result.without(name);
      } else if (!old.equals(after.attribute(name)) && !old.equals(now.attribute(name))) {
        conflicts.add(words(now));
      }
    }
    return result.withChildren(children(byKey(before), byKey(after), byKey(now), conflicts));
  }

  private static List<Element> children(
      Map<String, Element> before,
      Map<String, Element> after,
      Map<String, Element> now,
      Set<String> conflicts) {
    Map<String, Element> result = new LinkedHashMap<>();
    for (String key : Sets.union(now.keySet(), before.keySet())) {
      child(find(before, key), find(after, key), find(now, key), conflicts)
          .ifPresent(child -> result.put(key, child));
    }
    List<String> order = order(before.keySet(), after.keySet(), now.keySet());
    return order.stream().flatMap(key -> find(result, key).stream()).toList();
  }

  private static Optional<Element> child(
      Optional<Element> before,
      Optional<Element> after,
      Optional<Element> now,
      Set<String> conflicts) {
    if (before.equals(after) || before.equals(now)) {
      return now;
    }
    if (now.equals(after)) {
      return before;
    }
    Element any = now.or(() -> before).orElseThrow();
    // The children of a container are undone one by one, unless the container has a rule.
    boolean container =
        (ElementEquivalence.isSet(any) || any.is("operations") || any.is("node"))
            && Stream.of(before, after, now)
                .flatMap(Optional::stream)
                .allMatch(one -> one.child("rule").isEmpty());
    if (container || (before.isPresent() && after.isPresent() && now.isPresent())) {
      Element empty = any.withChildren(List.of());
      return Optional.of(
          undone(before.orElse(empty), after.orElse(empty), now.orElse(empty), conflicts));
    }
    conflicts.add(words(any));
    return now;
  }

  /**
   * Sorts the children after the undo. They return to the order that they had before the change.
   * But if a later change has reordered them, the current order stays. A child that exists in only
   * one of these two versions stays behind its predecessor there.
   */
  private static List<String> order(Set<String> before, Set<String> after, Set<String> now) {
    boolean unmoved =
        List.copyOf(Sets.intersection(after, now))
            .equals(List.copyOf(Sets.intersection(now, after)));
    Set<String> leading = unmoved ? before : now;
    List<String> order = new ArrayList<>(leading);
    String previous = "";
    for (String key : unmoved ? now : before) {
      if (!leading.contains(key)) {
        order.add(order.lastIndexOf(previous) + 1, key);
      }
      previous = key;
    }
    return order;
  }

  private static Optional<Element> find(Map<String, Element> children, String key) {
    return Optional.ofNullable(children.get(key));
  }

  private static Map<String, Element> byKey(Element parent) {
    Map<String, Element> children = new LinkedHashMap<>();
    for (Element child : parent.children()) {
      String key =
          child.is(NvPair.TAG) && child.has("name") ? words(child) : ConfigurationFile.key(child);
      children.put(children.containsKey(key) ? key + " " + children.size() : key, child);
    }
    return children;
  }

  private static String words(Element element) {
    return element.is(NvPair.TAG)
        ? "the setting " + element.attribute("name", element.id())
        : ConfigurationFile.key(element).strip();
  }
}
