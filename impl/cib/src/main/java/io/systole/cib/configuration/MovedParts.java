package io.systole.cib.configuration;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import io.systole.cib.Author;
import io.systole.cib.configuration.Parts.Part;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * Finds the parts with a recorded author that a change has only moved to another resource.
 * Renaming, grouping and cloning move parts without writing anything new.
 */
final class MovedParts {
  private final Ownership owners;

  /** The parts with a recorded author that the change has altered or removed, by their shape. */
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

  /** The author of the old part that was moved to become {@code part}; empty if none was. */
  Optional<Author> author(Part part) {
    return former.get(shape(part)).stream()
        .filter(old -> part.isPair() ? !old.key().equals(part.key()) : isSuccessor(old, part))
        .findFirst()
        .flatMap(owners::author);
  }

  /** Whether the ids match. A group member's copy has a suffix; a ban's id names the resource. */
  private static boolean isSuccessor(Part old, Part part) {
    String from = old.element().attribute("rsc", "");
    String to = part.element().attribute("rsc", "");
    return part.name().equals(old.name())
        || part.name().equals(old.name() + "-" + to)
        || part.name().equals(old.name().replace("-" + from, "-" + to));
  }

  /** The content that a move leaves unchanged. A pair keeps its id when its resource is renamed. */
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
