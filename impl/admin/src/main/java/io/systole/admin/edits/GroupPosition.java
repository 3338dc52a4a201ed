package io.systole.admin.edits;

import io.systole.admin.AdminException;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A place in a group: before a member, after one, or else at the end. */
public record GroupPosition(String group, Optional<String> before, Optional<String> after) {

  public static GroupPosition end(String group) {
    return new GroupPosition(group, Optional.empty(), Optional.empty());
  }

  /** Inserts primitives at this position. The group is created if it does not exist. */
  void insert(Draft draft, List<Element> primitives) throws AdminException {
    Optional<String> neighbour = before.or(() -> after);
    if (draft.path(group).isEmpty() && neighbour.isEmpty()) {
      draft.put(
          Draft.RESOURCES, Element.of("group", "id", draft.newId(group)).withChildren(primitives));
      return;
    }
    Element holder = draft.resource(group);
    if (!holder.is("group")) {
      throw AdminException.usage(
          group + " is a " + holder.name() + ", not a group", "Name another group.");
    }
    List<Element> children = new ArrayList<>(holder.children());
    int at = neighbour.map(id -> holder.indexOf("primitive", id)).orElse(children.size());
    if (at < 0) {
      throw AdminException.noSuch(
          "other member of " + group + " named",
          neighbour.orElseThrow(),
          Draft.members(holder).stream().map(Element::id).toList());
    }
    children.addAll(after.isPresent() ? at + 1 : at, primitives);
    draft.replaceResource(group, List.of(holder.withChildren(children)));
  }

  CommandLineBuilder appendTo(CommandLineBuilder words) {
    return words.value("--before", before).value("--after", after);
  }

  public static GroupPosition of(String group, Optional<String> before, Optional<String> after)
      throws AdminException {
    if (before.isPresent() && after.isPresent()) {
      throw AdminException.usage("--before and --after contradict each other", "Give one of them.");
    }
    return new GroupPosition(group, before, after);
  }
}
