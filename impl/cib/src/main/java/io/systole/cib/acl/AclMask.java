package io.systole.cib.acl;

import io.systole.cib.PatchPath;
import io.systole.xml.Element;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Lets a user edit a tree without seeing its unreadable values. The edits are applied to a copy
 * from which those values were removed, and are then carried over to the real tree.
 */
public final class AclMask {

  private final Element real;
  private final PermissionTree rights;
  private final Element copy;

  AclMask(Element real, PermissionTree rights) {
    this.real = real;
    this.rights = rights;
    this.copy = masked(real, rights, AccessRight.DENY);
  }

  /** The copy that the user edits. An unreadable element has no text, and only its id. */
  public Element copy() {
    return copy;
  }

  /**
   * Applies the user's edits to the real tree. {@code changed} is the copy after those edits.
   *
   * @return empty if the user has changed an XML attribute or text without write access
   */
  public Optional<Element> carriedOver(Element changed) {
    return carriedOver(new Pair(real, copy, rights, rights.of(AccessRight.DENY)), changed);
  }

  private static Element masked(Element here, PermissionTree rights, AccessRight inherited) {
    AccessRight right = rights.of(inherited);
    if (rights.isUniform() && right.reads()) {
      return here;
    }
    List<Element> children = new ArrayList<>(here.children().size());
    for (int i = 0; i < here.children().size(); i++) {
      children.add(masked(here.children().get(i), rights.child(i), right));
    }
    return right.reads()
        ? here.withChildren(children)
        : Element.builder(here.name())
            .attribute("id", here.attribute("id"))
            .children(children)
            .build();
  }

  private record Pair(Element real, Element masked, PermissionTree rights, AccessRight right) {

    Pair child(int index) {
      PermissionTree ofChild = rights.child(index);
      return new Pair(
          real.children().get(index), masked.children().get(index), ofChild, ofChild.of(right));
    }
  }

  private static Optional<Element> carriedOver(Pair pair, Element changed) {
    if (changed.equals(pair.masked())) {
      return Optional.of(pair.real());
    }
    boolean written = !alike(pair.masked(), changed);
    if (written && !pair.right().writes()) {
      return Optional.empty();
    }
    Map<PatchPath.Key, Deque<Integer>> places = new LinkedHashMap<>();
    for (int i = 0; i < pair.masked().children().size(); i++) {
      places
          .computeIfAbsent(
              PatchPath.Key.of(pair.masked().children().get(i)), _ -> new ArrayDeque<>())
          .add(i);
    }
    List<Element> children = new ArrayList<>(changed.children().size());
    for (Element child : changed.children()) {
      Deque<Integer> there = places.get(PatchPath.Key.of(child));
      Integer place = there == null ? null : there.poll();
      Optional<Element> carried =
          place == null ? Optional.of(child) : carriedOver(pair.child(place), child);
      if (carried.isEmpty()) {
        return Optional.empty();
      }
      children.add(carried.get());
    }
    return Optional.of((written ? changed : pair.real()).withChildren(children));
  }

  private static boolean alike(Element a, Element b) {
    return a.attributes().equals(b.attributes()) && a.text().equals(b.text());
  }
}
