package io.systole.cib.configuration;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.MapDifference;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.systole.cib.edit.CibEdit;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Computes small edits that turn one configuration into another. Unlike a patchset, they still
 * apply after the status has changed. They touch only the elements that differ, so a user with
 * limited access rights can send them.
 */
public final class ConfigurationEdits {

  private static final int MAX_SINGLE_EDITS = 100;

  private final List<CibEdit> removals = new ArrayList<>();
  private final List<CibEdit> replacements = new ArrayList<>();
  private final List<CibEdit> additions = new ArrayList<>();

  private ConfigurationEdits() {}

  /** The edits between two CIBs; none if their configurations and schemas are equal. */
  public static ImmutableList<CibEdit> between(Element before, Element after) {
    ConfigurationEdits edits = new ConfigurationEdits();
    Element old = ConfigurationFile.configuration(before);
    Element young = ConfigurationFile.configuration(after);
    if (!before.attribute("validate-with").equals(after.attribute("validate-with"))) {
      Element schema = Element.of("cib", "validate-with", after.attribute("validate-with", ""));
      edits.additions.add(new CibEdit.Modify("", schema, false));
    }
    for (String name : ConfigurationFile.SECTIONS) {
      Optional<Element> was = old.child(name);
      Optional<Element> is = young.child(name);
      if (was.isPresent() && is.isPresent()) {
        edits.section(was.get(), is.get());
      } else if (was.isPresent()) {
        edits.removals.add(new CibEdit.Delete("configuration", Element.of(name)));
      } else if (is.isPresent()) {
        edits.additions.add(
            new CibEdit.Create(is.get().children().isEmpty() ? "configuration" : name, is.get()));
      }
    }
    return ImmutableList.copyOf(
        Iterables.concat(edits.removals, edits.replacements, edits.additions));
  }

  private void section(Element before, Element after) {
    if (before.equals(after)) {
      return;
    }
    Map<Element, Element> old = byStartTag(before);
    Map<Element, Element> young = byStartTag(after);
    Set<Element> gone = Sets.difference(old.keySet(), young.keySet());
    Set<Element> kept = Sets.intersection(old.keySet(), young.keySet());
    Set<Element> added = Sets.difference(young.keySet(), old.keySet());
    boolean appends = Iterables.elementsEqual(Iterables.concat(kept, added), young.keySet());
    long touched =
        Sets.symmetricDifference(
                ImmutableSet.copyOf(old.values()), ImmutableSet.copyOf(young.values()))
            .size();
    // Each edit searches the section, so replacing the section is cheaper than many edits.
    if (!appends
        || touched > MAX_SINGLE_EDITS
        || old.size() < before.children().size()
        || Stream.of(before, after)
            .flatMap(one -> one.children().stream())
            .anyMatch(one -> !one.has("id"))) {
      replacements.add(new CibEdit.Replace(after.name(), after));
      return;
    }
    gone.forEach(tag -> removals.add(new CibEdit.Delete(after.name(), tag)));
    young.forEach((tag, object) -> {
      Element former = old.get(tag);
      if (former == null) {
        additions.add(new CibEdit.Create(after.name(), object));
      } else {
        change(after.name(), former, object, UnaryOperator.identity());
      }
    });
  }

  /**
   * Edits only the innermost elements that differ, so that elements hidden from the user stay.
   *
   * @param placed wraps an element in its ancestors' tags, so that the edit finds the right parent
   */
  private void change(
      String section, Element before, Element after, UnaryOperator<Element> placed) {
    if (before.equals(after)) {
      return;
    }
    if (!isMergeable(before, after)) {
      replacements.add(new CibEdit.Replace(section, after));
      return;
    }
    Map<Element, Element> old = byStartTag(before);
    Map<Element, Element> young = byStartTag(after);
    Sets.difference(old.keySet(), young.keySet())
        .forEach(tag -> removals.add(new CibEdit.Delete(section, tag)));
    List<Element> added = new ArrayList<>();
    young.forEach((tag, part) -> {
      Element former = old.get(tag);
      if (former == null) {
        added.add(part);
      } else {
        change(section, former, part, inner -> placed.apply(startTag(after).plus(inner)));
      }
    });
    boolean same = before.attributes().equals(after.attributes());
    if (!same || !added.isEmpty()) {
      additions.add(
          new CibEdit.Modify(
              section, placed.apply((same ? startTag(after) : after).withChildren(added)), true));
    }
  }

  /**
   * Whether {@code CibEdit.Modify} edits can turn {@code before} into {@code after}. These edits
   * can only set attributes and append children. They match a child by id, or else by name.
   */
  private static boolean isMergeable(Element before, Element after) {
    Map<Element, Element> old = byStartTag(before);
    Map<Element, Element> young = byStartTag(after);
    MapDifference<Element, Element> parts = Maps.difference(old, young);
    // Among the conditions: no value may look like x="x++", which Modify reads as an increment.
    return after.attributes().keySet().containsAll(before.attributes().keySet())
        && after.attributes().entrySet().stream()
            .noneMatch(one -> one.getValue().startsWith(one.getKey() + "+"))
        && before.text().equals(after.text())
        && old.size() == before.children().size()
        && young.size() == after.children().size()
        && old.size() - parts.entriesInCommon().size() <= MAX_SINGLE_EDITS
        && Iterables.elementsEqual(
            Iterables.concat(
                Sets.intersection(old.keySet(), young.keySet()),
                parts.entriesOnlyOnRight().keySet()),
            young.keySet())
        && parts.entriesOnlyOnLeft().keySet().stream().allMatch(ConfigurationEdits::hasOwnId)
        && parts.entriesOnlyOnRight().keySet().stream()
            .allMatch(tag -> tag.has("id") || after.children(tag.name()).size() == 1)
        && parts.entriesDiffering().values().stream()
            .allMatch(part ->
                hasOwnId(part.leftValue())
                    || (part.leftValue().is("operations")
                        && isMergeable(part.leftValue(), part.rightValue())));
  }

  private static boolean hasOwnId(Element part) {
    return part.has("id") && !part.is("resource_ref") && !part.is("obj_ref") && !part.is("role");
  }

  private static Map<Element, Element> byStartTag(Element section) {
    Map<Element, Element> objects = new LinkedHashMap<>();
    section.children().forEach(object -> objects.put(startTag(object), object));
    return objects;
  }

  private static Element startTag(Element object) {
    return Element.builder(object.name())
        .attribute("id", object.attribute("id"))
        .attribute("id-ref", object.attribute("id-ref"))
        .build();
  }
}
