package io.systole.cib.configuration;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import io.systole.cib.Author;
import io.systole.cib.configuration.AuthoredElements.Part;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * Finds the settings and constraints that a change has only moved to another resource, so that they
 * keep their recorded author. Renaming, grouping and cloning cause such moves.
 */
final class MovedSettings {
  private final SettingOwnership owners;

  /** The parts with a recorded author that the change has altered or removed, by {@code shape}. */
  private final ListMultimap<Element, Part> former =
      MultimapBuilder.linkedHashKeys().arrayListValues(1).build();

  MovedSettings(AuthoredElements before, SettingOwnership owners, AuthoredElements after) {
    this.owners = owners;
    for (Part part : before.all()) {
      if (owners.author(part).isPresent()
          && !before.content(part.key()).equals(after.content(part.key()))) {
        former.put(shape(part), part);
      }
    }
  }

  /** If {@code part} was only moved here, its author at the old place; otherwise empty. */
  Optional<Author> author(Part part) {
    return former.get(shape(part)).stream()
        .filter(old -> part.isPair() ? !old.key().equals(part.key()) : isSuccessor(old, part))
        .findFirst()
        .flatMap(owners::author);
  }

  /**
   * Whether the constraint {@code part} has the id of {@code old}, or an id derived from it: with
   * the new resource's name appended (a copy for a group member) or substituted (a ban).
   */
  private static boolean isSuccessor(Part old, Part part) {
    String from = old.element().attribute("rsc", "");
    String to = part.element().attribute("rsc", "");
    return part.name().equals(old.name())
        || part.name().equals(old.name() + "-" + to)
        || part.name().equals(old.name().replace("-" + from, "-" + to));
  }

  /**
   * The key by which a moved part is recognized. A pair keeps its id when its resource is renamed,
   * so it is its own key. For other parts, the ids and resource names are removed.
   */
  private static Element shape(Part part) {
    return part.isPair() ? part.element() : anonymous(part.element());
  }

  private static Element anonymous(Element element) {
    Element result = element.without("id");
    for (String name : ProgramConstraintRetargeter.REFERENCES) {
      result = result.without(name);
    }
    return result.withChildren(element.children().stream().map(MovedSettings::anonymous).toList());
  }
}
