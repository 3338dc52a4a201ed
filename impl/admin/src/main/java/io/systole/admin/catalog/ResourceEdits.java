package io.systole.admin.catalog;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.actions.StopBeforeEdit;
import io.systole.admin.catalog.ActionField.Shape;
import io.systole.admin.catalog.ActionField.Syntax;
import io.systole.admin.edits.CreateResource;
import io.systole.admin.edits.DeleteResources;
import io.systole.admin.edits.GroupPosition;
import io.systole.admin.edits.OperationSettings;
import io.systole.admin.edits.ResourceSettings;
import io.systole.admin.edits.UpdateResource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The actions that create, change and delete resources. */
public final class ResourceEdits {
  private static final ActionField NAME =
      ActionField.argument("resource", Shape.REQUIRED, "NAME", "The name of the new resource.");
  private static final ActionField AGENT =
      ActionField.argument("agent", Shape.REQUIRED, "AGENT", "Such as ocf:heartbeat:IPaddr2.");
  private static final ActionField RESOURCES = ResourceAndNodeActions.RESOURCE.as(Syntax.ARGUMENTS);
  private static final ActionField OPERATION =
      ActionField.option(
              "operation",
              Shape.LIST,
              "OPERATION",
              "Set an operation, as in 'monitor interval=10s timeout=20s'; may be repeated.")
          .spelled("op");
  private static final ActionField ADD_OP =
      ActionField.option(
          "add-op", Shape.LIST, "OPERATION", "Add an operation beside those of the same name.");
  private static final ActionField REMOVE_OP =
      ActionField.option(
          "remove-op",
          Shape.LIST,
          "OPERATION",
          "Remove an operation, as in 'monitor interval=10s'.");
  private static final ActionField GROUP =
      ActionField.option(
          "group", Shape.OPTIONAL, "GROUP", "Add it to the end of this group, which may be new.");
  private static final ActionField BEFORE =
      ActionField.option(
          "before", Shape.OPTIONAL, "MEMBER", "Put it before this member of the group.");
  private static final ActionField AFTER =
      ActionField.option(
          "after", Shape.OPTIONAL, "MEMBER", "Put it after this member of the group.");
  private static final ActionField CLONE = ActionField.flag("clone", "Run it on every node.");
  private static final ActionField PROMOTABLE =
      ActionField.flag("promotable", "Run it on every node, and promote one.");
  private static final ActionField BARE =
      ActionField.flag("bare", "Give it only the operations of --op.");
  private static final ActionField FORCE =
      ActionField.flag(
          "force",
          "Accept unknown and missing parameters, options and operations,"
              + " and values that the agent rejects.");
  private static final ActionField AT_ONCE =
      ActionField.flag(
          "force",
          "Do not stop them first. Unmanaged ones keep running. The last fence device may go.");
  private static final SettingFields NEW = new SettingFields(Shape.NEW_PAIRS);
  private static final SettingFields CHANGED = new SettingFields(Shape.PAIRS);

  public static final ActionDescription<CreateResource> CREATE =
      new ActionDescription<>(
          "create-resource",
          "resource create",
          "Create a resource",
          List.of(
              NAME,
              AGENT,
              NEW.parameter,
              NEW.meta,
              OPERATION,
              NEW.utilization,
              GROUP,
              BEFORE,
              AFTER,
              CLONE,
              PROMOTABLE,
              BARE,
              FORCE),
          ResourceEdits::create);

  public static final ActionDescription<UpdateResource> UPDATE =
      new ActionDescription<>(
          "update-resource",
          "resource update",
          "Change the settings of a resource",
          List.of(
              ResourceAndNodeActions.RESOURCE,
              CHANGED.parameter,
              CHANGED.meta,
              OPERATION,
              CHANGED.utilization,
              ADD_OP,
              REMOVE_OP,
              FORCE),
          ResourceEdits::update);

  public static final ActionDescription<StopBeforeEdit> DELETE =
      new ActionDescription<>(
          "delete-resource",
          "resource delete",
          "Stop a resource and delete it",
          List.of(RESOURCES, AT_ONCE),
          values ->
              new StopBeforeEdit(
                  new DeleteResources(values.all(RESOURCES)), values.has(AT_ONCE), values.limit()));

  private record SettingFields(ActionField parameter, ActionField meta, ActionField utilization) {
    SettingFields(Shape shape) {
      this(
          ActionField.argument("parameter", shape, "PARAMETER=VALUE", "Parameters of the agent."),
          ActionField.option("meta", shape, "NAME=VALUE", "Set a meta-attribute; may be repeated."),
          ActionField.option(
              "utilization",
              shape,
              "NAME=AMOUNT",
              "Set how much it takes of a node's capacity; may be repeated."));
    }

    ResourceSettings read(ActionArguments values) throws AdminException {
      return new ResourceSettings(
          values.pairs(parameter),
          values.pairs(meta),
          values.pairs(utilization),
          operations(values, OPERATION));
    }
  }

  private ResourceEdits() {}

  private static CreateResource create(ActionArguments values) throws AdminException {
    if (values.has(GROUP) && (values.has(CLONE) || values.has(PROMOTABLE))) {
      throw AdminException.usage(
          "--group, --clone and --promotable exclude each other",
          "To clone a group, use 'systole resource clone'.");
    }
    if (!values.has(GROUP) && (values.has(BEFORE) || values.has(AFTER))) {
      throw AdminException.usage("--before and --after need a group", "Add --group.");
    }
    return new CreateResource(
        values.one(NAME),
        values.session().agentCatalog().find(values.one(AGENT)),
        NEW.read(values),
        values.has(GROUP)
            ? Optional.of(
                GroupPosition.of(
                    values.one(GROUP), values.optional(BEFORE), values.optional(AFTER)))
            : Optional.empty(),
        Stream.of(CreateResource.Flag.values())
            .filter(flag ->
                values.given().keySet().stream()
                    .anyMatch(field -> field.option().equals(flag.option())))
            .collect(toImmutableSet()));
  }

  private static UpdateResource update(ActionArguments values) throws AdminException {
    return new UpdateResource(
        values.one(ResourceAndNodeActions.RESOURCE),
        CHANGED.read(values),
        operations(values, ADD_OP),
        operations(values, REMOVE_OP),
        values.has(FORCE));
  }

  private static ImmutableList<OperationSettings> operations(
      ActionArguments values, ActionField field) throws AdminException {
    ImmutableList.Builder<OperationSettings> operations = ImmutableList.builder();
    for (String text : values.all(field)) {
      operations.add(OperationSettings.parse(text));
    }
    return operations.build();
  }
}
