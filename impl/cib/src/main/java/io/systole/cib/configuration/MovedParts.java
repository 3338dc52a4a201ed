package io.systole.cib.configuration;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import io.systole.cib.Author;
import io.systole.cib.configuration.Parts.Part;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * Finds the recorded parts that a change has only passed to another resource. Renaming, grouping
 * and cloning do that, and write nothing new.
 */
final class MovedParts {
  private final Ownership owners;

  /** By their shape, the recorded parts that the change has altered or removed. */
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

  /** The author of the part that has become this one; empty if none has. */
  Optional<Author> author(Part part) {
    return former.get(shape(part)).stream()
        .filter(old -> part.isPair() ? !old.key().equals(part.key()) : isSuccessor(old, part))
        .findFirst()
        .flatMap(owners::author);
  }

  /** The copy for a group's member has a longer id. The id of a ban names its resource. */
  private static boolean isSuccessor(Part old, Part part) {
    String from = old.element().attribute("rsc", "");
    String to = part.element().attribute("rsc", "");
    return part.name().equals(old.name())
        || part.name().equals(old.name() + "-" + to)
        || part.name().equals(old.name().replace("-" + from, "-" + to));
  }

  /** A pair keeps its id when its resource gets another one. */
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
