package io.systole.admin.edits;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.systole.admin.AdminException;
import io.systole.admin.agents.AgentCatalog;
import io.systole.admin.agents.AgentDefaults;
import io.systole.admin.cib.NameValueArguments;
import io.systole.admin.validation.AgentValidationMode;
import io.systole.cib.options.IdReferenceResolver;
import io.systole.cib.options.SetKind;
import io.systole.kernel.AgentName;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Changes the settings of a resource.
 *
 * @param settings the settings to change; an empty value removes the setting
 * @param added the operations to add, even if an operation of the same name exists
 * @param force whether to skip the checks of names and values, and to override the agent's check
 */
public record UpdateResource(
    String id,
    ResourceSettings settings,
    ImmutableList<OperationSettings> added,
    ImmutableList<OperationSettings> removed,
    boolean force)
    implements ConfigurationEdit {

  public UpdateResource(String id, ResourceSettings settings, boolean force) {
    this(id, settings, ImmutableList.of(), ImmutableList.of(), force);
  }

  public boolean isEmpty() {
    return settings.isEmpty() && added.isEmpty() && removed.isEmpty();
  }

  @Override
  public void edit(Draft draft) throws AdminException {
    Element resource = draft.resource(id);
    boolean operations = !(settings.operations().isEmpty() && added.isEmpty() && removed.isEmpty());
    boolean container = !resource.is("primitive") && !resource.is("template");
    if (container && (operations || !(settings.parameters().isEmpty() || force))) {
      throw AdminException.usage(
          id + " is a " + resource.name() + " and has no agent",
          "Name a member: "
              + String.join(", ", Draft.members(resource).stream().map(Element::id).toList())
              + ".");
    }
    if (!force) {
      check(draft, resource, operations || !settings.parameters().isEmpty());
    }
    resource = new SettingWriter(draft, resource, SetKind.PARAMETERS).write(settings.parameters());
    resource = new SettingWriter(draft, resource, SetKind.OPTIONS).write(settings.meta());
    resource =
        new SettingWriter(draft, resource, SetKind.UTILIZATION).write(settings.utilization());
    if (operations) {
      resource = withOwnOperations(draft, resource);
    }
    for (OperationSettings operation : removed) {
      resource = operation.removeFrom(resource);
    }
    for (OperationSettings operation : settings.operations()) {
      resource = operation.setIn(draft, resource);
    }
    for (OperationSettings operation : added) {
      resource = operation.addTo(draft, resource);
    }
    draft.replaceResource(id, List.of(resource));
    IdRefEditGuard.keep(draft);
    if (!force && !settings.parameters().isEmpty()) {
      DuplicateResourceGuard.check(draft, advice(draft, resource), settings.parameters().keySet());
    }
  }

  /**
   * Copies shared operations into the resource, so that the edit can change them. All operations
   * behind an {@code id-ref} are copied. A template's operation is copied only if the edit names
   * it.
   */
  private Element withOwnOperations(Draft draft, Element resource) throws AdminException {
    if (draft.usesHidden(resource, "operations")) {
      throw new AdminException(
          AdminException.Kind.NOT_ALLOWED,
          "the operations of " + id + " come from a part that you cannot see",
          "Nothing was changed. Ask an administrator.");
    }
    IdReferenceResolver references = draft.referencesOf(resource);
    Element own =
        resource.withChildren(
            resource.children().stream()
                .map(part ->
                    part.is("operations") && part.has("id-ref")
                        ? draft.withFreeIds(references.resolve(part).without("id"))
                        : part)
                .toList());
    List<Element> present = OperationSettings.all(own);
    List<Element> inherited =
        references.operations(references.withTemplate(own)).stream()
            .filter(op ->
                !present.contains(op)
                    && Stream.concat(settings.operations().stream(), added.stream())
                        .anyMatch(one -> one.isLike(op)))
            .map(draft::withFreeIds)
            .toList();
    return inherited.isEmpty()
        ? own
        : OperationSettings.withAll(
            own, Stream.concat(present.stream(), inherited.stream()).toList());
  }

  private void check(Draft draft, Element resource, boolean concernsAgent) throws AdminException {
    Optional<AgentDefaults> agent =
        concernsAgent ? Optional.of(advice(draft, resource)) : Optional.empty();
    settings.check(agent);
    for (OperationSettings operation : added) {
      operation.check(agent.map(AgentDefaults::metadata));
    }
    Set<String> present =
        Sets.union(
            new SettingWriter(draft, resource.without("template"), SetKind.PARAMETERS).names(),
            NameValueArguments.of(resource, SetKind.PARAMETERS).keySet());
    for (String name : Maps.filterValues(settings.parameters(), String::isEmpty).keySet()) {
      if (!present.contains(name)) {
        throw AdminException.noSuch("parameter of " + id + " named", name, present);
      }
      if (agent.orElseThrow().required().contains(name)) {
        throw AdminException.usage(
            "the parameter '" + name + "' is required", "--force removes it.");
      }
    }
  }

  static AgentDefaults advice(Draft draft, Element primitive) throws AdminException {
    Optional<String> template = primitive.attribute("template");
    AgentName agent =
        AgentCatalog.nameOf(template.isPresent() ? draft.resource(template.get()) : primitive);
    return new AgentDefaults(primitive.id(), agent, draft.metadata(agent));
  }

  @Override
  public AgentValidationMode agentCheck() {
    return AgentValidationMode.unless(force);
  }

  @Override
  public List<String> words() {
    return settings
        .appendTo(new CommandLineBuilder("resource", "update", id))
        .values("--add-op", added)
        .values("--remove-op", removed)
        .flag("--force", force)
        .list();
  }
}
