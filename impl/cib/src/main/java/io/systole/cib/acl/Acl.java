package io.systole.cib.acl;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.CibSection;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.ClusterOptions;
import io.systole.cib.xpath.CibXPath;
import io.systole.xml.Element;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The access control lists of a CIB for one user (Pacemaker Explained, "Access Control Lists"). A
 * permission applies to the elements that it matches and to their descendants, unless a deeper
 * permission overrides it. On one element, deny wins over write, and write over read. Elements that
 * no permission matches are hidden.
 */
public final class Acl {

  private static final String CONFIGURATION = "configuration";

  private final ImmutableList<Permission> permissions;

  private Acl(ImmutableList<Permission> permissions) {
    this.permissions = permissions;
  }

  private record Permission(AccessRight right, String path) {}

  /** The access lists for a user; empty if ACLs are disabled, and for root and hacluster. */
  public static Optional<Acl> of(Cib cib, CibUser user) {
    return !user.isFree() && ClusterOptions.withoutRules(cib.root()).flag(ClusterOption.ENABLE_ACL)
        ? asIfOn(cib, user)
        : Optional.empty();
  }

  /** A user's access lists, even if ACLs are disabled; empty for root and hacluster. */
  public static Optional<Acl> asIfOn(Cib cib, CibUser user) {
    if (user.isFree()) {
      return Optional.empty();
    }
    Element acls = cib.section(CibSection.ACLS);
    Set<String> roles = new LinkedHashSet<>();
    ImmutableList.Builder<Permission> permissions = ImmutableList.builder();
    for (Element child : acls.children()) {
      if (isAbout(child, user)) {
        child.children("role").forEach(role -> roles.add(role.id()));
        // Old schemas list permissions directly in the user's element, without a role.
        permissions.addAll(permissions(child));
      }
    }
    for (Element role : acls.children("acl_role")) {
      if (roles.contains(role.id())) {
        permissions.addAll(permissions(role));
      }
    }
    return Optional.of(new Acl(permissions.build()));
  }

  public static Acl ofRole(Element role) {
    return new Acl(permissions(role));
  }

  private static boolean isAbout(Element target, CibUser user) {
    // Since schema 3.8, the name of a user or group may differ from the element's id.
    String name = target.attribute("name", target.id());
    return switch (target.name()) {
      case "acl_target", "acl_user" -> name.equals(user.name());
      case "acl_group" -> user.groups().contains(name);
      default -> false;
    };
  }

  private static ImmutableList<Permission> permissions(Element holder) {
    ImmutableList.Builder<Permission> permissions = ImmutableList.builder();
    for (Element child : holder.children()) {
      String kind = child.is("acl_permission") ? child.attribute("kind", "") : child.name();
      right(kind).ifPresent(right -> permissions.add(new Permission(right, path(child))));
    }
    return permissions.build();
  }

  private static Optional<AccessRight> right(String kind) {
    return switch (kind) {
      case "read" -> Optional.of(AccessRight.READ);
      case "write" -> Optional.of(AccessRight.WRITE);
      case "deny" -> Optional.of(AccessRight.DENY);
      default -> Optional.empty();
    };
  }

  private static String path(Element permission) {
    String asked = permission.attribute("xpath", "");
    if (!asked.isEmpty()) {
      return asked;
    }
    String reference = permission.attribute("reference", permission.attribute("ref", ""));
    String type = permission.attribute("object-type", permission.attribute("tag", "*"));
    String attribute = permission.attribute("attribute", "");
    return "//"
        + type
        + (reference.isEmpty() ? "" : "[@id=" + CibXPath.quoted(reference) + "]")
        + (attribute.isEmpty() ? "" : "[@" + attribute + "]");
  }

  private PermissionTree on(Element root) {
    PermissionTree rights = new PermissionTree();
    for (Permission permission : permissions) {
      try {
        for (CibXPath.Match match : CibXPath.parse(permission.path()).owners(root)) {
          rights.add(match.indexes(), permission.right());
        }
      } catch (CibException e) {
        // An XPath that cannot be evaluated grants nothing. In a denial, it denies everything.
        if (permission.right() == AccessRight.DENY) {
          rights.add(ImmutableList.of(), AccessRight.DENY);
        }
      }
    }
    LedgerAclFilter.restrict(root, rights);
    return rights;
  }

  /**
   * Returns the part of a tree that the user may see: the readable elements and their ancestors. An
   * unreadable ancestor shows only its name and id.
   *
   * @return empty if no element is readable
   */
  public Optional<Element> visible(Element root) {
    return AclView.of(root, on(root));
  }

  /** Whether the user may read everything: the root is readable, and no permission denies. */
  public boolean readsAll(Element root) {
    return permissions.stream().noneMatch(one -> one.right() == AccessRight.DENY)
        && on(root).of(AccessRight.DENY).reads();
  }

  /** The XPaths of the permissions to write. */
  public ImmutableList<String> writablePaths() {
    return permissions.stream()
        .filter(one -> one.right() == AccessRight.WRITE)
        .map(Permission::path)
        .collect(ImmutableList.toImmutableList());
  }

  /** Makes a copy without the values that the user may not read, for the user to edit. */
  public AclMask mask(Element root) {
    return new AclMask(root, on(root));
  }

  /** The whole tree, with the user's access to each element. */
  public AccessTree marked(Element root) {
    return AccessTree.of(root, on(root), AccessRight.DENY);
  }

  /**
   * Returns the part of a CIB that the user may see. The result is a valid CIB, so it always has
   * the version numbers and the mandatory sections.
   *
   * @return empty if no element is readable
   */
  public Optional<Cib> seen(Cib cib) {
    return visible(cib.root())
        .map(root ->
            root.child(CONFIGURATION).isPresent() ? root : root.plus(Element.of(CONFIGURATION)))
        .map(root -> {
          try {
            return Cib.of(cib.version().writtenTo(root));
          } catch (CibException e) {
            throw new IllegalStateException("a part of a CIB is none", e);
          }
        });
  }

  /**
   * Checks the user's access to several elements, which need not exist yet.
   *
   * @param parts the elements to check. Each is nested in its ancestors up to a CIB section, such
   *     as a {@code <primitive>} inside {@code <resources>}
   * @param write true to check the right to write, false to check the right to read
   */
  public ImmutableList<Boolean> permits(Element root, ImmutableList<Element> parts, boolean write) {
    AclElementLocator placed = AclElementLocator.of(root, parts);
    PermissionTree rights = on(placed.tree());
    return placed.places().stream()
        .map(place -> rights.at(place))
        .map(right -> write ? right.writes() : right.reads())
        .collect(ImmutableList.toImmutableList());
  }

  /**
   * Finds the first element that differs between two trees and that the user may not change.
   *
   * @return a description of that element; empty if all changes are allowed
   */
  public Optional<String> forbidden(Element before, Element after) {
    return new AclCheck(on(before), on(after)).forbidden(before, after);
  }
}
