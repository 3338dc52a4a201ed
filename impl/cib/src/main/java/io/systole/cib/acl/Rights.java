package io.systole.cib.acl;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The rights that permissions give to the elements that they match, in a tree of the same shape as
 * the XML tree. An element without its own right inherits the right of its parent.
 */
final class Rights {

  /** The rights of a subtree that no permission matches. */
  static final Rights NONE = new Rights();

  private final TreeMap<Integer, Rights> children = new TreeMap<>();
  private @Nullable Right own;

  /** Adds a permission for the element at {@code indexes}, from the root down. */
  void add(List<Integer> indexes, Right right) {
    Rights here = this;
    for (int index : indexes) {
      here = here.children.computeIfAbsent(index, _ -> new Rights());
    }
    Right there = here.own;
    here.own = there == null ? right : Right.greater(there, right);
  }

  /** The right to this element, given the right {@code inherited} from its parent. */
  Right of(Right inherited) {
    return own == null ? inherited : own;
  }

  /** The right to the element at {@code indexes}, from the root down. */
  Right at(List<Integer> indexes) {
    Rights here = this;
    Right right = here.of(Right.DENY);
    for (int index : indexes) {
      here = here.child(index);
      right = here.of(right);
    }
    return right;
  }

  Rights child(int index) {
    return Optional.ofNullable(children.get(index)).orElse(NONE);
  }

  /** Whether no descendant has a permission of its own. */
  boolean isUniform() {
    return children.isEmpty();
  }
}
