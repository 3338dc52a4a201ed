package io.systole.console.actions;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.systole.admin.AdminException;
import io.systole.admin.actions.StopFirst;
import io.systole.admin.agents.AgentCatalog;
import io.systole.admin.change.Outcome;
import io.systole.admin.edits.AddConstraint;
import io.systole.admin.edits.CreateResource;
import io.systole.admin.edits.DeleteObjects;
import io.systole.admin.edits.DeleteResources;
import io.systole.admin.edits.GroupPosition;
import io.systole.admin.edits.OperationSettings;
import io.systole.admin.edits.ResourceSettings;
import io.systole.admin.edits.SetOptions;
import io.systole.admin.edits.UpdateResource;
import io.systole.console.http.Fields;
import java.util.Optional;
import java.util.stream.Stream;

/** Makes edits of the configuration from fields. */
final class Edits {

  private static final String RESOURCE = "resource";
  private static final String FORCE = "force";

  private static final ImmutableMap<String, SetOptions.Scope> SCOPES =
      ImmutableMap.of(
          "cluster", SetOptions.Scope.CLUSTER,
          "resource-defaults", SetOptions.Scope.RESOURCE_DEFAULTS,
          "operation-defaults", SetOptions.Scope.OPERATION_DEFAULTS);

  private Edits() {}

  static Order create(Fields fields) throws AdminException {
    Fields given = withoutEmpty(fields);
    ImmutableSet<CreateResource.Flag> flags =
        Stream.of(
                CreateResource.Flag.CLONE,
                CreateResource.Flag.PROMOTABLE,
                CreateResource.Flag.FORCE)
            .filter(flag -> fields.flag(flag.option()))
            .collect(ImmutableSet.toImmutableSet());
    Optional<GroupPosition> group = fields.optional("group").map(GroupPosition::end);
    if (group.isPresent() && (fields.flag("clone") || fields.flag("promotable"))) {
      throw AdminException.usage("a member of a group cannot be cloned", "Clone the group.");
    }
    return Order.of(
        new CreateResource(
            fields.required(RESOURCE),
            AgentCatalog.parse(fields.required("agent")),
            settings(given),
            group,
            flags));
  }

  static Order update(Fields fields) throws AdminException {
    return Order.of(
        new UpdateResource(fields.required(RESOURCE), settings(fields), fields.flag(FORCE)));
  }

  static Order delete(Fields fields) throws AdminException {
    DeleteResources edit = new DeleteResources(ImmutableList.of(fields.required(RESOURCE)));
    return Order.of(edit, new StopFirst(edit, false, Outcome.DEFAULT_LIMIT));
  }

  static Order addConstraint(Fields fields) throws AdminException {
    return Order.of(
        new AddConstraint(
            AddConstraint.Type.named(fields.required("type")),
            fields.all("subject"),
            fields.optional("rule"),
            withoutEmpty(fields).pairs("setting")));
  }

  static Order deleteConstraint(Fields fields) throws AdminException {
    return Order.of(
        new DeleteObjects(
            DeleteObjects.Type.CONSTRAINT, ImmutableList.of(fields.required("constraint"))));
  }

  static Order setOptions(Fields fields) throws AdminException {
    String name = fields.optional("scope").orElse("cluster");
    SetOptions.Scope scope = SCOPES.get(name);
    if (scope == null) {
      throw AdminException.noSuch("scope", name, SCOPES.keySet());
    }
    return Order.of(new SetOptions(scope, fields.pairs("option"), fields.flag(FORCE)));
  }

  private static ResourceSettings settings(Fields fields) throws AdminException {
    ImmutableList.Builder<OperationSettings> operations = ImmutableList.builder();
    for (String operation : fields.all("operation")) {
      operations.add(OperationSettings.parse(operation));
    }
    return new ResourceSettings(
        fields.pairs("parameter"),
        fields.pairs("meta"),
        fields.pairs("utilization"),
        operations.build());
  }

  /** A form sends all its fields. A new object has no setting that an empty one could remove. */
  private static Fields withoutEmpty(Fields fields) {
    return new Fields(
        ImmutableListMultimap.copyOf(
            fields.values().entries().stream()
                .filter(entry -> !entry.getValue().isEmpty())
                .toList()));
  }
}
