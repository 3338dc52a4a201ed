package io.systole.admin.edits;

import com.google.common.collect.ImmutableMap;
import io.systole.admin.AdminException;
import io.systole.admin.agents.AgentDefaults;
import io.systole.cib.options.OptionScope;
import io.systole.cib.options.SetKind;
import io.systole.kernel.Task;
import io.systole.scheduler.state.Role;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Makes a primitive or a group run on every node. The resource's constraints move to the clone.
 *
 * @param name the clone's id; by default {@code id} followed by {@code -clone}
 */
public record CloneResource(
    String id, Optional<String> name, boolean promotable, ImmutableMap<String, String> meta)
    implements ConfigurationEdit {

  @Override
  public void edit(Draft draft) throws AdminException {
    Element resource = draft.resource(id);
    Element top = draft.path(id).getFirst();
    if (!top.equals(resource) || !(resource.is("primitive") || resource.is("group"))) {
      throw AdminException.usage(
          id + (top.equals(resource) ? " is a " : " is part of a ") + top.name(),
          top.is("group")
              ? "Clone " + top.id() + ", or take it out by: systole resource ungroup " + id
              : "Change it by: systole resource update " + top.id() + " --meta NAME=VALUE");
    }
    OptionValidator.requirePlausible(OptionScope.RESOURCE, meta);
    Map<String, String> all = new LinkedHashMap<>(meta);
    if (promotable) {
      List<AgentDefaults> agents = new ArrayList<>();
      for (Element primitive : resource.is("group") ? Draft.members(resource) : List.of(resource)) {
        agents.add(UpdateResource.advice(draft, primitive));
      }
      makePromotable(all, agents);
      resource = withPromotedMonitors(draft, resource, agents);
    }
    Element clone = Element.of("clone", "id", draft.newId(name.orElse(id + "-clone")));
    draft.replaceResource(
        id, List.of(SettingWriter.added(draft, clone, SetKind.OPTIONS, all).plus(resource)));
    // Skip this for a file of commands: there, the constraints already name the clone.
    if (!draft.replays()) {
      ResourceReferences.redirectConstraints(draft, id, clone.id());
      ResourceReferences.notePatterns(draft, id, clone.id());
      IdRefEditGuard.keep(draft);
      AclReferenceUpdater.follow(draft, Map.of(), List.of());
    }
  }

  static void makePromotable(Map<String, String> meta, List<AgentDefaults> agents)
      throws AdminException {
    if (!agents.isEmpty()
        && agents.stream().noneMatch(one -> one.metadata().hasAction(Task.PROMOTE.word()))) {
      throw AdminException.usage(
          agents.getFirst().agent() + " cannot promote",
          "Leave out --promotable, and use --clone with 'resource create'.");
    }
    meta.put("promotable", "true");
    meta.putIfAbsent(
        "notify",
        Boolean.toString(
            agents.stream().anyMatch(one -> one.metadata().hasAction(Task.NOTIFY.word()))));
  }

  /** Adds a monitor for the promoted role. An ordinary monitor does not run on the primary. */
  private static Element withPromotedMonitors(
      Draft draft, Element resource, List<AgentDefaults> agents) throws AdminException {
    if (!resource.is("primitive")) {
      List<Element> children = new ArrayList<>();
      for (Element child : resource.children()) {
        children.add(withPromotedMonitors(draft, child, agents));
      }
      return resource.withChildren(children);
    }
    List<Element> monitors =
        OperationSettings.all(resource).stream()
            .filter(op -> Task.of(op.attribute("name", "")) == Task.MONITOR)
            .toList();
    if (monitors.size() != 1
        || Role.parse(monitors.getFirst().attribute("role", ""))
            .equals(Optional.of(Role.PROMOTED))) {
      return resource;
    }
    AgentDefaults agent =
        agents.stream().filter(one -> one.id().equals(resource.id())).findFirst().orElseThrow();
    return OperationSettings.of(
            agent.promotedMonitor(monitors.getFirst().attribute("interval", "")))
        .addTo(draft, resource);
  }

  @Override
  public List<String> words() {
    return new CommandLineBuilder("resource", "clone", id)
        .value("--name", name)
        .flag("--promotable", promotable)
        .pairs("--meta", meta)
        .list();
  }

  @Override
  public Set<String> creates() {
    return Set.of(name.orElse(id + "-clone"));
  }
}
