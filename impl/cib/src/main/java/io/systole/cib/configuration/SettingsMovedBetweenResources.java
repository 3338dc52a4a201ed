package io.systole.cib.configuration;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import io.systole.cib.Author;
import io.systole.cib.configuration.ElementsWithAuthor.Part;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * Finds the settings and constraints that a change has only moved to another resource, so that they
 * keep their recorded author. Renaming, grouping and cloning cause such moves.
 */
final class SettingsMovedBetweenResources {
  private final SettingOwnership owners;

  /** The old form of each changed or removed setting or constraint that had a recorded author. */
  private final ListMultimap<Element, Part> former =
      MultimapBuilder.linkedHashKeys().arrayListValues(1).build();

  SettingsMovedBetweenResources(
      ElementsWithAuthor before, SettingOwnership owners, ElementsWithAuthor after) {
    this.owners = owners;
    for (Part part : before.all()) {
      if (owners.author(part).isPresent()
          && !before.content(part.key()).equals(after.content(part.key()))) {
        former.put(shape(part), part);
      }
    }
  }

  Optional<Author> author(Part part) {
    return former.get(shape(part)).stream()
        .filter(old -> part.isPair() ? !old.key().equals(part.key()) : isSuccessor(old, part))
        .findFirst()
        .flatMap(owners::author);
  }

  /**
   * Whether a new constraint's id derives from an old constraint's id. For example, when a
   * constraint moves from the resource "web" to "site", the id "ban-web" may become "ban-site". The
   * id may also stay the same, or get the suffix "-site".
   */
  private static boolean isSuccessor(Part old, Part part) {
    String from = old.element().attribute("rsc", "");
    String to = part.element().attribute("rsc", "");
    return part.name().equals(old.name())
        || part.name().equals(old.name() + "-" + to)
        || part.name().equals(old.name().replace("-" + from, "-" + to));
  }

  /**
   * The XML by which a moved setting or constraint is recognized. A constraint is compared without
   * ids and resource names. An {@code <nvpair>} is compared whole, because a move keeps its id.
   */
  private static Element shape(Part part) {
    return part.isPair() ? part.element() : anonymous(part.element());
  }

  private static Element anonymous(Element element) {
    Element result = element.without("id");
    for (String name : DanglingConstraintRepair.REFERENCES) {
      result = result.without(name);
    }
    return result.withChildren(
        element.children().stream().map(SettingsMovedBetweenResources::anonymous).toList());
  }
}
