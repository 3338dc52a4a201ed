package io.systole.admin.catalog;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;
import io.systole.admin.AdminException;
import io.systole.admin.actions.Revert;
import io.systole.admin.catalog.ActionField.Shape;
import io.systole.admin.catalog.ActionField.Syntax;
import io.systole.admin.cib.NameValueArguments;
import io.systole.admin.edits.AddConstraint;
import io.systole.admin.edits.DeleteObjects;
import io.systole.admin.edits.SetOptions;
import io.systole.admin.edits.UpdateConstraint;
import java.util.List;
import java.util.stream.Stream;

/** The actions that edit constraints and options, or restore an earlier configuration. */
public final class ConstraintAndOptionActions {
  private static final ActionField TYPE =
      ActionField.argument("type", Shape.REQUIRED, "KIND", "location, colocation, order or ticket");
  private static final ActionField SUBJECT =
      ActionField.argument("subject", Shape.LIST, "NAME", "The resources, and the node or ticket.")
          .as(Syntax.ARGUMENTS);
  private static final ActionField SETTING =
      ActionField.argument(
          "setting", Shape.NEW_PAIRS, "SETTING=VALUE", "Attributes of the constraint.");
  private static final ActionField RULE =
      ActionField.option(
          ActionField.RULE,
          Shape.OPTIONAL,
          "RULE",
          "For a location: tests of node attributes, in place of a node.");
  private static final ActionField SCORE =
      ActionField.option("score", Shape.OPTIONAL, "SCORE", "The same as score=SCORE.");
  private static final ActionField CONSTRAINT =
      ActionField.argument("constraint", Shape.REQUIRED, "ID", "The id of the constraint.")
          .as(Syntax.ARGUMENTS);
  private static final ActionField ONE_CONSTRAINT = CONSTRAINT.as(Syntax.ARGUMENT);
  private static final ActionField CHANGED =
      ActionField.argument(
          "setting", Shape.PAIRS, "SETTING=VALUE", "Attributes of the constraint.");
  private static final ActionField SCOPE =
      ActionField.option(
              "scope", Shape.OPTIONAL, "", "These defaults are meant, and not the cluster options.")
          .of("cluster", "resource-defaults", "operation-defaults")
          .as(Syntax.CHOICE_OPTIONS);
  private static final ActionField OPTION =
      ActionField.argument("option", Shape.PAIRS, "NAME=VALUE", "The options.")
          .as(Syntax.ARGUMENTS);
  private static final ActionField NAME =
      ActionField.argument("name", Shape.LIST, "NAME", "The options.").as(Syntax.ARGUMENTS);
  private static final ActionField FORCE =
      ActionField.flag("force", "Accept unknown names and values, and fencing without a device.");
  private static final ActionField NUMBER =
      ActionField.argument("number", Shape.REQUIRED, "NUMBER", "An entry of the history.");
  private static final ActionField ONLY =
      ActionField.flag("only", "Take back the change of that entry, and keep the later ones.");

  public static final ActionDescription<AddConstraint> ADD_CONSTRAINT =
      new ActionDescription<>(
          "add-constraint",
          "constraint add",
          "Add a constraint",
          List.of(TYPE, SUBJECT, RULE, SETTING, SCORE),
          ConstraintAndOptionActions::constraint);

  public static final ActionDescription<UpdateConstraint> UPDATE_CONSTRAINT =
      new ActionDescription<>(
          "update-constraint",
          "constraint update",
          "Change a constraint",
          List.of(ONE_CONSTRAINT, CHANGED, RULE),
          values ->
              new UpdateConstraint(
                  values.one(ONE_CONSTRAINT), values.pairs(CHANGED), values.optional(RULE)));
  public static final ActionDescription<DeleteObjects> DELETE_CONSTRAINT =
      new ActionDescription<>(
          "delete-constraint",
          "constraint delete",
          "Delete a constraint",
          List.of(CONSTRAINT),
          values -> new DeleteObjects(DeleteObjects.Type.CONSTRAINT, values.all(CONSTRAINT)));

  public static final ActionDescription<SetOptions> SET_OPTIONS =
      new ActionDescription<>(
          "set-options",
          "options set",
          "Set cluster options or defaults",
          List.of(SCOPE, OPTION, FORCE),
          values ->
              new SetOptions(scope(values.one(SCOPE)), values.pairs(OPTION), values.has(FORCE)));

  public static final ActionDescription<SetOptions> UNSET_OPTIONS =
      new ActionDescription<>(
          "unset-options",
          "options unset",
          "Remove cluster options or defaults",
          List.of(SCOPE, NAME, FORCE),
          values ->
              new SetOptions(
                  scope(values.one(SCOPE)),
                  Maps.toMap(values.all(NAME), _ -> ""),
                  values.has(FORCE)));

  public static final ActionDescription<Revert> REVERT =
      new ActionDescription<>(
          "revert",
          "cib revert",
          "Go back to an earlier configuration",
          List.of(NUMBER, ONLY),
          values -> new Revert(values.one(NUMBER), values.has(ONLY)));

  private ConstraintAndOptionActions() {}

  public static SetOptions.Scope scope(String choice) {
    return switch (choice) {
      case "resource-defaults" -> SetOptions.Scope.RESOURCE_DEFAULTS;
      case "operation-defaults" -> SetOptions.Scope.OPERATION_DEFAULTS;
      default -> SetOptions.Scope.CLUSTER;
    };
  }

  private static AddConstraint constraint(ActionArguments values) throws AdminException {
    ImmutableList<String> names = AddConstraint.withoutFillers(values.all(SUBJECT));
    return new AddConstraint(
        AddConstraint.Type.named(values.one(TYPE)),
        names,
        values.optional(RULE),
        NameValueArguments.parse(
            Stream.concat(
                    values.all(SETTING).stream(),
                    values.optional(SCORE).map("score="::concat).stream())
                .toList()),
        !names.equals(values.all(SUBJECT)));
  }
}
