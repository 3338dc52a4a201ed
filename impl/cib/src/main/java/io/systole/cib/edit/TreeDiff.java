package io.systole.cib.edit;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.PatchPath;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Computes the difference between two trees. It skips subtrees with equal digests, and identifies
 * siblings by name and id. An element is deleted and created again if its text differs, or if two
 * of its children have the same name and id: a patchset cannot describe such changes.
 */
final class TreeDiff {

  /** The most changed children for the fast path, which pairs old and new children by position. */
  private static final int FEW = 16;

  private final List<PatchChange> deletions = new ArrayList<>();
  private final List<PatchChange> others = new ArrayList<>();

  private TreeDiff() {}

  /**
   * The changes that turn {@code before} into {@code after}: first the deletions, then the other
   * changes in document order.
   *
   * @throws IllegalArgumentException if the roots differ in name, id or text, or have children that
   *     a path cannot distinguish; the roots of CIBs never do
   */
  static ImmutableList<PatchChange> between(Element before, Element after) {
    TreeDiff difference = new TreeDiff();
    boolean told =
        PatchPath.Key.of(before).equals(PatchPath.Key.of(after))
            && difference.compare(PatchPath.of(before), before, after);
    if (!told) {
      throw new IllegalArgumentException(
          "<" + before.name() + "> and <" + after.name() + "> are not two states of one tree");
    }
    return ImmutableList.<PatchChange>builder()
        .addAll(difference.deletions)
        .addAll(difference.others)
        .build();
  }

  /** Records the differences in and below an element. False if no patchset can express them. */
  private boolean compare(PatchPath path, Element before, Element after) {
    if (before.equals(after)) {
      return true;
    }
    if (!before.text().equals(after.text())) {
      return false;
    }
    compareAttributes(path, before, after);
    return compareFew(path, before, after) || compareChildren(path, before, after);
  }

  /**
   * A fast path that visits only the changed children. Records their differences if they are few
   * and no child has moved. Otherwise records nothing and returns false.
   */
  private boolean compareFew(PatchPath path, Element before, Element after) {
    if (before.children().size() != after.children().size()) {
      return false;
    }
    ImmutableList<Integer> changed = before.differingChildren(after);
    for (int i : changed) {
      Element old = before.children().get(i);
      PatchPath.Key key = PatchPath.Key.of(old);
      boolean told =
          changed.size() <= FEW
              && key.equals(PatchPath.Key.of(after.children().get(i)))
              && key.canBeWritten()
              && before.indexOfOnly(old.name(), old.id()) == i;
      if (!told) {
        return false;
      }
    }
    int deleted = deletions.size();
    int toldOthers = others.size();
    for (int i : changed) {
      Element old = before.children().get(i);
      if (!compare(path.to(old), old, after.children().get(i))) {
        deletions.subList(deleted, deletions.size()).clear();
        others.subList(toldOthers, others.size()).clear();
        return false;
      }
    }
    return true;
  }

  private void compareAttributes(PatchPath path, Element before, Element after) {
    if (before.attributes().equals(after.attributes())) {
      return;
    }
    TreeMap<String, Optional<String>> changed = new TreeMap<>();
    after
        .attributes()
        .forEach((name, value) -> {
          if (!before.attribute(name).equals(Optional.of(value))) {
            changed.put(name, Optional.of(value));
          }
        });
    for (String name : before.attributes().keySet()) {
      if (!after.has(name)) {
        changed.put(name, Optional.empty());
      }
    }
    Element result = Element.builder(after.name()).attributes(after.attributes()).build();
    others.add(
        new PatchChange.Modify(path, ImmutableSortedMap.copyOf(changed), Optional.of(result)));
  }

  private boolean compareChildren(PatchPath path, Element before, Element after) {
    Optional<Map<PatchPath.Key, Integer>> old = byKey(before);
    Optional<Map<PatchPath.Key, Integer>> young = byKey(after);
    if (old.isEmpty() || young.isEmpty()) {
      return false;
    }
    for (Element child : before.children()) {
      if (!young.get().containsKey(PatchPath.Key.of(child))) {
        deletions.add(new PatchChange.Delete(path.to(child)));
      }
    }
    List<Integer> kept = new ArrayList<>();
    BitSet replaced = new BitSet();
    for (int position = 0; position < after.children().size(); position++) {
      Element child = after.children().get(position);
      Integer was = old.get().get(PatchPath.Key.of(child));
      if (was != null && !compareChild(path, before.children().get(was), child)) {
        replaced.set(position);
      }
      kept.add(was == null || replaced.get(position) ? -1 : was);
    }
    place(path, after, kept);
    return true;
  }

  /**
   * Records the differences in a child that both trees have. If a patchset cannot express them,
   * records the child's deletion and returns false; the caller then records its creation.
   */
  private boolean compareChild(PatchPath parent, Element before, Element after) {
    int deleted = deletions.size();
    int told = others.size();
    if (before.equals(after) || compare(parent.to(before), before, after)) {
      return true;
    }
    deletions.subList(deleted, deletions.size()).clear();
    others.subList(told, others.size()).clear();
    deletions.add(new PatchChange.Delete(parent.to(before)));
    return false;
  }

  /**
   * Records the creation of new children, and the fewest moves that produce the new order.
   *
   * @param was the former index of each child, in the new order; -1 for a new child
   */
  private void place(PatchPath path, Element after, List<Integer> was) {
    BitSet stays = LongestIncreasingSubsequence.of(was);
    for (int position = 0; position < was.size(); position++) {
      Element child = after.children().get(position);
      if (was.get(position) < 0) {
        others.add(new PatchChange.Create(path, position, child));
      } else if (!stays.get(position)) {
        others.add(new PatchChange.Move(path.to(child), position));
      }
    }
  }

  /** Indexes the children by name and id; empty if a patchset cannot address each of them. */
  private static Optional<Map<PatchPath.Key, Integer>> byKey(Element parent) {
    Map<PatchPath.Key, Integer> places = new LinkedHashMap<>();
    for (Element child : parent.children()) {
      PatchPath.Key key = PatchPath.Key.of(child);
      if (!key.canBeWritten() || places.put(key, places.size()) != null) {
        return Optional.empty();
      }
    }
    return Optional.of(places);
  }
}
