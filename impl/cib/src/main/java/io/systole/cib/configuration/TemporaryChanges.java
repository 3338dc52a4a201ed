package io.systole.cib.configuration;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import io.systole.cib.Author;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Finds and undoes temporary changes, for both commands and daemons. A command such as a restart
 * adds temporary constraints or sets of options, which stop a resource or move a role. To stop only
 * some members of a group, a command may also move them into a temporary group.
 */
public final class TemporaryChanges {

  /** The id prefix of the elements that a command such as a restart adds temporarily. */
  public static final String PREFIX = "cli-restart-";

  /** When a command moves group members to a temporary group, this attribute names their origin. */
  public static final String ORIGINAL = "description";

  private final Predicate<String> ids;
  private final Set<String> groups = new TreeSet<>();

  /** Maps a group's id to the members that a command took out and that must be put back. */
  private final ListMultimap<String, Element> returning =
      MultimapBuilder.treeKeys().arrayListValues().build();

  private TemporaryChanges(Element configuration, Predicate<String> ids) {
    this.ids = ids;
    configuration.descendants().filter(one -> one.is("group")).forEach(one -> groups.add(one.id()));
  }

  /** For each command, the ids of the elements that it has added to the CIB temporarily. */
  public static ImmutableSetMultimap<Author.Command, String> byCommand(Element cib) {
    ImmutableSetMultimap.Builder<Author.Command, String> ids = ImmutableSetMultimap.builder();
    SettingAuthors.of(ConfigurationFile.configuration(cib))
        .forEach((key, author) -> {
          if (author instanceof Author.Command command) {
            ids.put(command, key.substring(key.indexOf('/') + 1));
          }
        });
    return ids.build();
  }

  /** The ids of all elements that commands added temporarily, even if no author is recorded. */
  public static ImmutableSet<String> ids(Element cib) {
    return ConfigurationFile.configuration(cib)
        .descendants()
        .filter(TemporaryChanges::isTemporary)
        .map(Element::id)
        .collect(ImmutableSet.toImmutableSet());
  }

  /**
   * Undoes the temporary changes with the selected ids.
   *
   * <p>To stop only some members of a group, a command splits them off into a temporary group. This
   * method moves those members back. If the original group was deleted meanwhile, the temporary
   * group stays, so that the members do not start by themselves.
   */
  public static Element undone(Element cib, Predicate<String> ids) {
    if (ids(cib).stream().noneMatch(ids)) {
      return cib;
    }
    Element configuration = ConfigurationFile.configuration(cib);
    TemporaryChanges changes = new TemporaryChanges(configuration, ids);
    return ConfigurationFile.withConfiguration(
        cib, changes.regrouped(changes.without(configuration)));
  }

  /** Whether an element has the id prefix and the tag of a temporary element. */
  public static boolean isTemporary(Element element) {
    return element.id().startsWith(PREFIX)
        && (ElementEquivalence.isSet(element)
            || ElementEquivalence.isResource(element)
            || element.is("rsc_location"));
  }

  private Element without(Element element) {
    List<Element> kept = new ArrayList<>();
    for (Element child : element.children()) {
      if (!isTemporary(child) || !ids.test(child.id())) {
        kept.add(without(child));
      } else if (ElementEquivalence.isResource(child) && !returnMembers(child)) {
        kept.add(child);
      }
    }
    return kept.equals(element.children()) ? element : element.withChildren(kept);
  }

  /** Queues a temporary group's members to move back. False if their original group is gone. */
  private boolean returnMembers(Element copy) {
    Element group = copy.child("group").orElse(copy);
    String original = group.attribute(ORIGINAL, "");
    if (!groups.contains(original)) {
      return false;
    }
    for (Element member : group.children("primitive")) {
      returning.put(original, member.withoutChildren(TemporaryChanges::isTemporary));
    }
    return true;
  }

  private Element regrouped(Element element) {
    if (returning.isEmpty()) {
      return element;
    }
    List<Element> children = new ArrayList<>();
    element.children().forEach(child -> children.add(regrouped(child)));
    if (element.is("group")) {
      List<Element> members = element.children("primitive");
      children.addAll(
          members.isEmpty() ? 0 : children.indexOf(members.getLast()) + 1,
          returning.get(element.id()));
    }
    return element.withChildren(children);
  }
}
