package io.systole.cib.acl;

import com.google.common.collect.ImmutableList;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * Locates elements in a tree and adds the missing elements, so that the access lists can be checked
 * for elements that do not exist yet.
 *
 * @param tree the tree after the missing elements were added
 * @param places the path of each located element, as child indexes from the root down
 */
record AclElementLocator(Element tree, ImmutableList<ImmutableList<Integer>> places) {

  /**
   * A subtree, and the child indexes that lead from its root to the wanted element.
   *
   * @param grown whether the wanted element was missing, and was added to the subtree
   */
  private record Placed(Element tree, ImmutableList<Integer> place, boolean grown) {

    Placed within(Element parent, int index) {
      return new Placed(
          grown ? parent.withChild(index, tree) : parent,
          ImmutableList.<Integer>builder().add(index).addAll(place).build(),
          grown);
    }
  }

  /**
   * Locates or adds the given elements. Each comes wrapped in its ancestors, such as a {@code
   * <primitive>} inside {@code <resources>}.
   */
  static AclElementLocator of(Element root, ImmutableList<Element> parts) {
    Element tree = root;
    ImmutableList.Builder<ImmutableList<Integer>> places = ImmutableList.builder();
    for (Element part : parts) {
      // New elements are only appended, so the child indexes found earlier stay valid.
      Placed placed = place(tree, part);
      tree = placed.tree();
      places.add(placed.place());
    }
    return new AclElementLocator(tree, places.build());
  }

  private static Placed place(Element here, Element part) {
    return inside(here, part).orElseGet(() -> added(here, part));
  }

  private static Placed added(Element here, Element part) {
    Element bare = part.withChildren(ImmutableList.of());
    Placed inner =
        part.children().isEmpty()
            ? new Placed(bare, ImmutableList.of(), true)
            : added(bare, part.children().getFirst());
    int index = here.children().size();
    return inner.within(here.plus(bare), index);
  }

  /** Looks for a matching child. If the wanted element has an id, any descendant may match. */
  private static Optional<Placed> inside(Element here, Element part) {
    for (int i = 0; i < here.children().size(); i++) {
      Element child = here.children().get(i);
      if (fits(child, part)) {
        Placed found =
            part.children().isEmpty()
                ? new Placed(child, ImmutableList.of(), false)
                : place(child, part.children().getFirst());
        return Optional.of(found.within(here, i));
      }
    }
    for (int i = 0; !part.id().isEmpty() && i < here.children().size(); i++) {
      Optional<Placed> deeper = inside(here.children().get(i), part);
      if (deeper.isPresent()) {
        return Optional.of(deeper.get().within(here, i));
      }
    }
    return Optional.empty();
  }

  private static boolean fits(Element element, Element part) {
    return element.is(part.name())
        && (part.id().isEmpty()
            ? element.attributes().entrySet().containsAll(part.attributes().entrySet())
            : element.id().equals(part.id()));
  }
}
