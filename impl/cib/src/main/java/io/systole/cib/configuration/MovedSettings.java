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

  /** The settings and constraints that the change altered or removed, if their author is known. */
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

  /** The recorded author of a setting or constraint that was only moved; otherwise empty. */
  Optional<Author> author(Part part) {
    return former.get(shape(part)).stream()
        .filter(old -> part.isPair() ? !old.key().equals(part.key()) : isSuccessor(old, part))
        .findFirst()
        .flatMap(owners::author);
  }

  /**
   * Whether two constraints have the same id, apart from the name of a resource. When a constraint
   * moves from resource A to B, "x" may become "x-B" (a copy for a group member), and "x-A" may
   * become "x-B" (a ban).
   */
  private static boolean isSuccessor(Part old, Part part) {
    String from = old.element().attribute("rsc", "");
    String to = part.element().attribute("rsc", "");
    return part.name().equals(old.name())
        || part.name().equals(old.name() + "-" + to)
        || part.name().equals(old.name().replace("-" + from, "-" + to));
  }

  /**
   * The XML that stays equal when a setting or constraint moves to another resource. An {@code
   * <nvpair>} keeps its id even when its resource is renamed, so nothing is removed from it.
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
