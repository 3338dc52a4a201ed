package io.systole.cib.acl;

import com.google.common.collect.ImmutableList;
import io.systole.xml.Element;
import java.util.List;

/**
 * An element and its descendants, each with the access that a user has.
 *
 * @param access the user's access to the element itself
 * @param children the trees of the child elements, in document order
 */
public record AccessTree(Element element, Access access, ImmutableList<AccessTree> children) {

  /** The access that a user has to an element. */
  public enum Access {
    WRITABLE,
    READABLE,
    DENIED
  }

  static AccessTree of(Element element, PermissionTree rights, AccessRight inherited) {
    AccessRight right = rights.of(inherited);
    ImmutableList.Builder<AccessTree> children = ImmutableList.builder();
    for (int i = 0; i < element.children().size(); i++) {
      children.add(of(element.children().get(i), rights.child(i), right));
    }
    return new AccessTree(element, access(right), children.build());
  }

  private static Access access(AccessRight right) {
    return switch (right) {
      case READ -> Access.READABLE;
      case WRITE -> Access.WRITABLE;
      case DENY -> Access.DENIED;
    };
  }

  public AccessTree at(List<Integer> indexes) {
    AccessTree here = this;
    for (int index : indexes) {
      here = here.children.get(index);
    }
    return here;
  }
}
