package io.systole.admin.edits;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.systole.admin.AdminException;
import io.systole.admin.agents.AgentCatalog;
import io.systole.admin.agents.AgentDefaults;
import io.systole.admin.validation.AgentValidationMode;
import io.systole.cib.Cib;
import io.systole.cib.options.SetKind;
import io.systole.kernel.AgentName;
import io.systole.xml.Element;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Adds a primitive.
 *
 * @param settings the resource's settings; if it is cloned, the clone gets the meta-attributes
 */
public record CreateResource(
    String id,
    AgentName agent,
    ResourceSettings settings,
    Optional<GroupPosition> group,
    ImmutableSet<Flag> flags)
    implements ConfigurationEdit {

  public enum Flag {
    CLONE,
    /** The resource runs on every node, and one instance is promoted. */
    PROMOTABLE,
    /** The resource gets only the given operations, not those that its agent advises. */
    BARE,
    /** Unknown and missing parameters are accepted. */
    FORCE;

    public String option() {
      return Ascii.toLowerCase(name());
    }
  }

  @Override
  public void edit(Draft draft) throws AdminException {
    String _ = draft.newId(id);
    boolean unchecked = flags.contains(Flag.FORCE) || draft.replays();
    Optional<AgentDefaults> advice =
        flags.contains(Flag.BARE) && unchecked
            ? Optional.empty()
            : Optional.of(new AgentDefaults(id, agent, draft.metadata(agent)));
    if (!flags.contains(Flag.FORCE)) {
      settings.check(advice);
      requireParameters(advice);
    }
    boolean promotable = flags.contains(Flag.PROMOTABLE);
    boolean cloned = promotable || flags.contains(Flag.CLONE);
    Element primitive = primitive(draft, advice, cloned ? ImmutableMap.of() : settings.meta());
    if (group.isPresent()) {
      group.get().insert(draft, List.of(primitive));
    } else if (cloned) {
      Map<String, String> meta = new LinkedHashMap<>(settings.meta());
      if (promotable) {
        CloneResource.makePromotable(meta, advice.stream().toList());
      }
      Element clone = Element.of("clone", "id", draft.newId(id + "-clone"));
      draft.put(
          Draft.RESOURCES,
          SettingWriter.added(draft, clone, SetKind.OPTIONS, meta).plus(primitive));
    } else {
      draft.put(Draft.RESOURCES, primitive);
    }
    // Skip the check for --bare. Exported scripts use that flag, and must be able to recreate a
    // configuration that already has duplicates.
    if (!unchecked && !flags.contains(Flag.BARE)) {
      DuplicateResourceGuard.check(draft, advice.orElseThrow(), settings.parameters().keySet());
    }
  }

  /** The resource, in its group or clone, as it would be in an empty configuration. */
  public Element element(AgentCatalog agents) throws AdminException {
    Draft draft = new Draft(Cib.empty().root(), Optional.of(agents));
    new CreateResource(
            id, agent, settings, group.map(position -> GroupPosition.end(position.group())), flags)
        .edit(draft);
    return draft.objects(Draft.RESOURCES).getFirst();
  }

  private void requireParameters(Optional<AgentDefaults> advice) throws AdminException {
    for (String name : advice.map(AgentDefaults::required).orElse(List.of())) {
      if (!settings.parameters().containsKey(name)) {
        throw AdminException.usage(
            "the parameter '" + name + "' is required", "See: systole agent show " + agent);
      }
    }
  }

  private Element primitive(Draft draft, Optional<AgentDefaults> advice, Map<String, String> meta)
      throws AdminException {
    Element primitive =
        Element.builder("primitive")
            .attributes("id", id, "class", agent.standard())
            .attribute("provider", Optional.of(agent.provider()).filter(name -> !name.isEmpty()))
            .attribute("type", agent.type())
            .build();
    primitive = SettingWriter.added(draft, primitive, SetKind.PARAMETERS, settings.parameters());
    primitive = SettingWriter.added(draft, primitive, SetKind.OPTIONS, meta);
    primitive = SettingWriter.added(draft, primitive, SetKind.UTILIZATION, settings.utilization());
    boolean advised = !flags.contains(Flag.BARE);
    if (advised) {
      Element operations = advice.orElseThrow().operations(flags.contains(Flag.PROMOTABLE));
      primitive = primitive.plus(draft.withFreeIds(withGivenRole(operations)));
    }
    // The user's first operation of each name and role overrides the agent's default operation.
    Set<String> given = new HashSet<>();
    for (OperationSettings operation : settings.operations()) {
      boolean first =
          given.add(operation.name() + " " + operation.values().getOrDefault("role", ""));
      primitive =
          advised && first ? operation.setIn(draft, primitive) : operation.addTo(draft, primitive);
    }
    return primitive;
  }

  /**
   * Prevents a duplicate monitor. A user's operation overrides the agent's default only if both
   * have the same role. So if the user gives a monitor for Unpromoted, this method sets that role
   * on the default monitor too.
   */
  private Element withGivenRole(Element advised) {
    Element monitor = advised.children().getFirst();
    Element unpromoted = monitor.with("role", "Unpromoted");
    List<OperationSettings> given = settings.operations();
    return given.stream().anyMatch(one -> one.isLike(unpromoted))
            && given.stream().noneMatch(one -> one.isLike(monitor))
        ? advised.withChild(0, unpromoted)
        : advised;
  }

  @Override
  public AgentValidationMode agentCheck() {
    return AgentValidationMode.unless(flags.contains(Flag.FORCE));
  }

  @Override
  public List<String> words() {
    CommandLineBuilder words =
        settings
            .appendTo(new CommandLineBuilder("resource", "create", id, agent.toString()))
            .value("--group", group.map(GroupPosition::group));
    group.ifPresent(position -> position.appendTo(words));
    return words.add(flags.stream().sorted().map(flag -> "--" + flag.option()).toList()).list();
  }

  @Override
  public Set<String> creates() {
    return flags.contains(Flag.CLONE) || flags.contains(Flag.PROMOTABLE)
        ? Set.of(id, id + "-clone")
        : Set.of(id);
  }
}
