package io.systole.admin.edits;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import io.systole.admin.AdminException;
import io.systole.admin.cib.CibFragments;
import io.systole.cib.configuration.TemporaryChanges;
import io.systole.cib.options.NvPair;
import io.systole.cib.options.SetKind;
import io.systole.cib.resources.LocationConstraint;
import io.systole.cib.values.Score;
import io.systole.xml.Element;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Updates the references to resources that are renamed or deleted. */
final class ResourceReferences {

  private static final ImmutableSet<String> ATTRIBUTES =
      ImmutableSet.of("rsc", "with-rsc", "first", "then", "reference", "template");
  private static final ImmutableList<String> SECTIONS =
      ImmutableList.of("tags", Draft.CONSTRAINTS, "fencing-topology", "acls");
  private static final ImmutableSet<String> NEED_MEMBERS =
      ImmutableSet.of(
          "resource_set", "tag", "rsc_location", "rsc_colocation", "rsc_order", "rsc_ticket");

  private ResourceReferences() {}

  static void rename(Draft draft, String from, String to) {
    for (String section : Iterables.concat(SECTIONS, List.of(Draft.RESOURCES))) {
      rename(draft, section, from, to);
    }
    MoveAndBanConstraints.follow(draft, from, to);
  }

  static void redirectConstraints(Draft draft, String from, String to) {
    rename(draft, Draft.CONSTRAINTS, from, to);
    MoveAndBanConstraints.follow(draft, from, to);
  }

  private static void rename(Draft draft, String section, String from, String to) {
    for (Element object : draft.objects(section)) {
      Element renamed = renamed(object, from, to);
      if (!renamed.equals(object)) {
        draft.put(section, renamed);
      }
    }
  }

  private static Element renamed(Element element, String from, String to) {
    if (element.is(SetKind.PARAMETERS.tag())) {
      // Skip agent parameters. Only the meta-attribute "container" refers to a resource.
      return element;
    }
    if (element.has("xpath")) {
      return element.with(
          "xpath", AclReferenceUpdater.renamed(element.attribute("xpath", ""), from, to));
    }
    Element result =
        element.withChildren(
            element.children().stream().map(child -> renamed(child, from, to)).toList());
    for (String attribute : naming(element)) {
      result = element.attribute(attribute, "").equals(from) ? result.with(attribute, to) : result;
    }
    return element.is("fencing-level")
        ? result.with(
            "devices",
            devices(element).map(id -> id.equals(from) ? to : id).collect(Collectors.joining(",")))
        : result;
  }

  /**
   * Removes everything that names one of the ids. A fencing level is removed as a whole: its other
   * devices alone might not cut all power.
   */
  static void remove(Draft draft, Set<String> ids) throws AdminException {
    Set<String> gone = new HashSet<>(ids);
    for (String section : SECTIONS) {
      for (Element object : draft.objects(section)) {
        Optional<Element> rest = without(object, gone);
        if (rest.isEmpty()) {
          gone.add(object.id());
          draft.remove(section, object);
        } else if (!rest.get().equals(object)) {
          draft.put(section, rest.get());
        }
      }
    }
    IdRefEditGuard.keep(draft);
  }

  /** Removes the references to those parts of {@code former} that the edit has deleted. */
  static void removeVanished(Draft draft, Element former) throws AdminException {
    remove(
        draft,
        former
            .descendants()
            .filter(one -> one.has("id") && !draft.hasId(one.id()))
            .map(Element::id)
            .collect(toImmutableSet()));
  }

  /**
   * Copies the bans and ticket constraints of a group or clone for the members that leave it. Its
   * other constraints are not copied.
   */
  static void leave(Draft draft, String container, List<Element> members) {
    for (Element constraint : draft.objects(Draft.CONSTRAINTS)) {
      if (constraint.attribute("rsc", "").equals(container) && forbids(constraint)) {
        members.forEach(member ->
            draft.put(
                Draft.CONSTRAINTS,
                draft.withFreeIds(
                    constraint
                        .with("id", constraint.id() + "-" + member.id())
                        .with("rsc", member.id()))));
      } else if (!without(constraint, Set.of(container)).equals(Optional.of(constraint))) {
        draft.note(
            "the constraint "
                + constraint.id()
                + " no longer applies to "
                + String.join(", ", members.stream().map(Element::id).toList()));
      }
    }
  }

  private static boolean forbids(Element constraint) {
    return constraint.is("rsc_ticket")
        || (constraint.is("rsc_location")
            && constraint
                .descendants()
                .anyMatch(one -> Score.parse(one.attribute("score", "0"), 0) == -Score.INFINITY));
  }

  static void notePatterns(Draft draft, String from, String to) {
    patterns(draft, from, to).forEach(draft::note);
  }

  /** A warning for each {@code rsc-pattern} that matches the old or the new id, but not both. */
  static List<String> patterns(Draft draft, String from, String to) {
    return draft.objects(Draft.CONSTRAINTS).stream()
        .filter(one -> one.has("rsc-pattern"))
        .filter(one -> {
          LocationConstraint location = LocationConstraint.of(one, draft.referencesOf(one));
          return location.matched(from).isPresent() != location.matched(to).isPresent();
        })
        .map(one ->
            "the pattern of the constraint "
                + one.id()
                + " matches only one of "
                + from
                + " and "
                + to)
        .toList();
  }

  private static Optional<Element> without(Element element, Set<String> gone) {
    if (Stream.concat(
            naming(element).stream().map(name -> element.attribute(name, "")), devices(element))
        .anyMatch(gone::contains)) {
      return Optional.empty();
    }
    Element rest =
        element.withChildren(
            element.children().stream().flatMap(child -> without(child, gone).stream()).toList());
    boolean emptied =
        NEED_MEMBERS.contains(element.name()) && hasMembers(element) && !hasMembers(rest);
    return emptied ? Optional.empty() : Optional.of(rest);
  }

  private static boolean hasMembers(Element element) {
    return element.descendants().anyMatch(ResourceReferences::isMember);
  }

  private static boolean isMember(Element element) {
    return element.is("resource_ref") || element.is("obj_ref");
  }

  private static Set<String> naming(Element element) {
    if (element.is(NvPair.TAG)) {
      return element.attribute("name", "").equals("container") ? Set.of("value") : Set.of();
    }
    if (CibFragments.isResource(element) && TemporaryChanges.isTemporary(element)) {
      return Set.of(TemporaryChanges.ORIGINAL);
    }
    return isMember(element)
        ? Set.of("id")
        : Sets.intersection(ATTRIBUTES, element.attributes().keySet());
  }

  private static Stream<String> devices(Element level) {
    return Splitter.on(',').omitEmptyStrings().splitToStream(level.attribute("devices", ""));
  }
}
