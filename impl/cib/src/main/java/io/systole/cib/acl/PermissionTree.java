package io.systole.cib.acl;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The rights that permissions give to the elements that they match, in a tree of the same shape as
 * the XML tree. An element without its own right inherits the right of its parent.
 */
final class PermissionTree {

  /** The rights of a subtree that no permission matches. */
  static final PermissionTree NONE = new PermissionTree();

  private final TreeMap<Integer, PermissionTree> children = new TreeMap<>();
  private @Nullable AccessRight own;

  /** Adds a permission for the element that these child indexes lead to from the root. */
  void add(List<Integer> indexes, AccessRight right) {
    PermissionTree here = this;
    for (int index : indexes) {
      here = here.children.computeIfAbsent(index, _ -> new PermissionTree());
    }
    AccessRight there = here.own;
    here.own = there == null ? right : AccessRight.greater(there, right);
  }

  AccessRight of(AccessRight inherited) {
    return own == null ? inherited : own;
  }

  /** The right to the element that these child indexes lead to from the root. */
  AccessRight at(List<Integer> indexes) {
    PermissionTree here = this;
    AccessRight right = here.of(AccessRight.DENY);
    for (int index : indexes) {
      here = here.child(index);
      right = here.of(right);
    }
    return right;
  }

  PermissionTree child(int index) {
    return Optional.ofNullable(children.get(index)).orElse(NONE);
  }

  /** Whether no descendant has a permission of its own. */
  boolean isUniform() {
    return children.isEmpty();
  }
}
