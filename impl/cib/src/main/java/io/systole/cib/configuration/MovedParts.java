package io.systole.cib.configuration;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import io.systole.cib.Author;
import io.systole.cib.configuration.Parts.Part;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * Finds the settings and constraints that a change has only moved to another resource, so that they
 * keep their recorded author. Renaming, grouping and cloning cause such moves.
 */
final class MovedParts {
  private final Ownership owners;

  /** The altered or removed parts with a recorded author, by the result of {@code shape}. */
  private final ListMultimap<Element, Part> former =
      MultimapBuilder.linkedHashKeys().arrayListValues(1).build();

  MovedParts(Parts before, Ownership owners, Parts after) {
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
   * Whether a constraint's id is the old one, or was derived from it for the new resource: by a
   * suffix, as in the copy for a group member, or by replacing the resource's name, as in a ban.
   */
  private static boolean isSuccessor(Part old, Part part) {
    String from = old.element().attribute("rsc", "");
    String to = part.element().attribute("rsc", "");
    return part.name().equals(old.name())
        || part.name().equals(old.name() + "-" + to)
        || part.name().equals(old.name().replace("-" + from, "-" + to));
  }

  /**
   * The key by which a moved part is recognized. For a pair it is the whole element, whose id
   * survives the renaming of its resource. Other parts lose their ids and resource names.
   */
  private static Element shape(Part part) {
    return part.isPair() ? part.element() : anonymous(part.element());
  }

  private static Element anonymous(Element element) {
    Element result = element.without("id");
    for (String name : KeptConstraints.REFERENCES) {
      result = result.without(name);
    }
    return result.withChildren(element.children().stream().map(MovedParts::anonymous).toList());
  }
}
