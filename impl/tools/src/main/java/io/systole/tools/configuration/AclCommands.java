package io.systole.tools.configuration;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.admin.catalog.AccessActions;
import io.systole.admin.listing.AclList;
import io.systole.tools.command.CatalogEditCommand;
import io.systole.tools.command.Command;
import io.systole.tools.command.ListCommand;
import io.systole.tools.command.Usage;
import java.util.List;

/** {@code systole acl ...}: edits and lists the roles, users and groups of the access lists. */
public final class AclCommands {

  private AclCommands() {}

  public static ImmutableList<Command> all() {
    return ImmutableList.of(
        new CatalogEditCommand(
            AccessActions.SET_ROLE,
            usage ->
                usage
                    .description(
                        "A PERMISSION is read, write or deny, then '=' and an XPath or"
                            + " id:ID. It covers the element and all below it. An existing"
                            + " role gets exactly these permissions. The lists apply while"
                            + " the option enable-acl is true, and never to root and"
                            + " hacluster.")
                    .example("viewer read=/cib", "makes a role that reads everything")
                    .example(
                        "web-admin read=/cib write=id:web", "makes a role that also changes web")),
        new CatalogEditCommand(
            AccessActions.SET_USER,
            usage ->
                usage
                    .description(
                        "The user gets exactly these roles, beside those of the user's groups.")
                    .example("alice viewer", "lets alice read")),
        new CatalogEditCommand(
            AccessActions.SET_GROUP,
            usage ->
                usage
                    .description("All members of this group of the system get these roles.")
                    .example("operators viewer web-admin", "gives a group two roles")),
        new CatalogEditCommand(
            AccessActions.DELETE_ACL,
            usage ->
                usage
                    .description("Users and groups lose a role that is deleted.")
                    .example("alice", "takes all of alice's own roles away")),
        new ListCommand<>(
            new Usage("acl list", "", "List the roles, users and groups of the access lists")
                .example("", "prints the kind, the id, and the permissions or roles"),
            AclList.class,
            AclCommands::read,
            list -> list.entries().stream().map(AclCommands::row)));
  }

  private static AclList read(Session session) throws AdminException {
    AclList list = AclList.of(session.cib());
    if (!list.enabled() && !list.entries().isEmpty()) {
      session
          .caller()
          .notices()
          .accept("note: the access lists are off; see the option enable-acl");
    }
    return list;
  }

  private static List<String> row(AclList.Entry entry) {
    return List.of(
        Ascii.toLowerCase(entry.kind().name()),
        entry.name() + (entry.name().equals(entry.id()) ? "" : " (id " + entry.id() + ")"),
        String.join(" ", entry.grants()));
  }
}
