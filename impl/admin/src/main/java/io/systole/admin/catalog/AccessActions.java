package io.systole.admin.catalog;

import com.google.common.base.Ascii;
import io.systole.admin.catalog.ActionField.Shape;
import io.systole.admin.catalog.ActionField.Syntax;
import io.systole.admin.change.Action;
import io.systole.admin.edits.AssignAclRoles;
import io.systole.admin.edits.DeleteAcls;
import io.systole.admin.edits.SetAclRole;
import io.systole.admin.secrets.SecretActions;
import java.util.List;

/** The actions on access lists and secrets. */
public final class AccessActions {

  private static final ActionField ROLE =
      ActionField.argument("role", Shape.REQUIRED, "ROLE", "The name of the role.");
  private static final ActionField PERMISSION =
      ActionField.argument(
              "permission",
              Shape.LIST,
              "PERMISSION",
              "All permissions of the role, such as read=/cib or write=id:web.")
          .as(Syntax.ARGUMENTS);
  private static final ActionField ROLES =
      ActionField.argument("role", Shape.LIST, "ROLE", "All its roles.").as(Syntax.ARGUMENTS);
  private static final ActionField ENTRY =
      ActionField.argument("entry", Shape.REQUIRED, "ID", "A role, user or group.")
          .as(Syntax.ARGUMENTS);
  private static final ActionField PARAMETER =
      ActionField.argument("parameter", Shape.REQUIRED, "PARAMETER", "The name of the parameter.");
  private static final ActionField VALUE =
      ActionField.argument("value", Shape.OPTIONAL, "Value", "The secret. A preview needs none.")
          .as(Syntax.INPUT);
  private static final ActionField LOCAL =
      ActionField.flag(
          "local", "Only the file of this node, for example while another node is down.");
  private static final ActionField FORCE =
      ActionField.flag("force", "Accept a parameter that the agent does not know.");

  public static final ActionDescription<SetAclRole> SET_ROLE =
      new ActionDescription<>(
          "set-acl-role",
          "acl role",
          "Set the permissions of a role",
          List.of(ROLE, PERMISSION),
          values -> new SetAclRole(values.one(ROLE), values.all(PERMISSION)));
  public static final ActionDescription<AssignAclRoles> SET_USER = assignment("user");
  public static final ActionDescription<AssignAclRoles> SET_GROUP = assignment("group");
  public static final ActionDescription<DeleteAcls> DELETE_ACL =
      new ActionDescription<>(
          "delete-acl",
          "acl delete",
          "Delete a role, user or group of the access lists",
          List.of(ENTRY),
          values -> new DeleteAcls(values.all(ENTRY)));

  public static final ActionDescription<Action<String>> SET_SECRET =
      new ActionDescription<>(
          "set-secret",
          "secret set",
          "Keep the value of a parameter outside the CIB",
          List.of(ResourceAndNodeActions.RESOURCE, PARAMETER, VALUE, LOCAL, FORCE),
          values -> secret(values).set(values.optional(VALUE).orElse(""), values.has(FORCE)));
  public static final ActionDescription<Action<String>> STASH_SECRET =
      new ActionDescription<>(
          "stash-secret",
          "secret stash",
          "Move the value of a parameter out of the CIB",
          List.of(ResourceAndNodeActions.RESOURCE, PARAMETER),
          values -> secret(values).stash());
  public static final ActionDescription<Action<String>> UNSTASH_SECRET =
      new ActionDescription<>(
          "unstash-secret",
          "secret unstash",
          "Move a secret back into the CIB",
          List.of(ResourceAndNodeActions.RESOURCE, PARAMETER),
          values -> secret(values).unstash());
  public static final ActionDescription<Action<String>> DELETE_SECRET =
      new ActionDescription<>(
          "delete-secret",
          "secret delete",
          "Remove a secret and its parameter",
          List.of(ResourceAndNodeActions.RESOURCE, PARAMETER, LOCAL),
          values -> secret(values).delete());
  public static final ActionDescription<Action<String>> SYNC_SECRETS =
      new ActionDescription<>(
          "sync-secrets",
          "secret sync",
          "Copy the secrets of this node to all others",
          List.of(),
          _ -> SecretActions.sync());

  private AccessActions() {}

  private static ActionDescription<AssignAclRoles> assignment(String holder) {
    ActionField name =
        ActionField.argument(
            holder, Shape.REQUIRED, Ascii.toUpperCase(holder), "Its name in the system.");
    return new ActionDescription<>(
        "set-acl-" + holder,
        "acl " + holder,
        "Set the roles of a " + holder,
        List.of(name, ROLES),
        values -> new AssignAclRoles(holder.equals("group"), values.one(name), values.all(ROLES)));
  }

  private static SecretActions secret(ActionArguments values) {
    return new SecretActions(
        values.one(ResourceAndNodeActions.RESOURCE), values.one(PARAMETER), values.has(LOCAL));
  }
}
