package io.systole.cib.acl;

import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Removes the unreadable elements from a tree. */
final class AclView {

  private AclView() {}

  static Optional<Element> of(Element root, PermissionTree rights) {
    return of(root, rights, AccessRight.DENY);
  }

  private static Optional<Element> of(Element here, PermissionTree rights, AccessRight inherited) {
    AccessRight right = rights.of(inherited);
    if (rights.isUniform()) {
      return right.reads() ? Optional.of(here) : Optional.empty();
    }
    List<Element> kept = new ArrayList<>();
    for (int i = 0; i < here.children().size(); i++) {
      of(here.children().get(i), rights.child(i), right).ifPresent(kept::add);
    }
    if (right.reads()) {
      return Optional.of(here.withChildren(kept));
    }
    // An unreadable element with readable descendants stays, with only its tag and id.
    return kept.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Element.builder(here.name())
                .attribute("id", here.attribute("id"))
                .children(kept)
                .build());
  }
}
