package io.systole.cib.configuration;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import io.systole.cib.CibEdit;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds small edits that turn one configuration into another. Unlike a patchset they do not depend
 * on the status, and they touch nothing else, so that users with limited rights can send them.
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
        edits.additions.add(new CibEdit.Create("configuration", is.get()));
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
    // Each edit searches its section, so many of them cost more than one replacement.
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
        replace(after.name(), former, object);
      }
    });
  }

  /** Descends to the member of a group or clone if nothing else differs. */
  private void replace(String section, Element before, Element after) {
    if (before.equals(after)) {
      return;
    }
    if (before.attributes().equals(after.attributes())
        && before.children().size() == after.children().size()) {
      ImmutableList<Integer> places = before.differingChildren(after);
      Element was = before.children().get(places.getFirst());
      Element is = after.children().get(places.getFirst());
      if (places.size() == 1 && Equivalence.isResource(is) && startTag(was).equals(startTag(is))) {
        replace(section, was, is);
        return;
      }
    }
    replacements.add(new CibEdit.Replace(section, after));
  }

  private static Map<Element, Element> byStartTag(Element section) {
    Map<Element, Element> objects = new LinkedHashMap<>();
    section.children().forEach(object -> objects.put(startTag(object), object));
    return objects;
  }

  private static Element startTag(Element object) {
    return Element.of(object.name(), "id", object.id());
  }
}
