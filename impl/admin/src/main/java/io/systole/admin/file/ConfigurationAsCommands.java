package io.systole.admin.file;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.admin.AdminException;
import io.systole.admin.agents.AgentCatalog;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.cib.NameValueArguments;
import io.systole.admin.edits.AddConstraint;
import io.systole.admin.edits.AddElement;
import io.systole.admin.edits.AddFenceLevel;
import io.systole.admin.edits.AssignAclRoles;
import io.systole.admin.edits.CloneResource;
import io.systole.admin.edits.ConfigurationEdit;
import io.systole.admin.edits.CreateAlert;
import io.systole.admin.edits.CreateResource;
import io.systole.admin.edits.Draft;
import io.systole.admin.edits.GroupPosition;
import io.systole.admin.edits.ResourceSettings;
import io.systole.admin.edits.SetAclRole;
import io.systole.admin.edits.SetNodeAttributes;
import io.systole.admin.edits.SetOptions;
import io.systole.admin.edits.SetTag;
import io.systole.admin.edits.UpdateResource;
import io.systole.cib.configuration.ConfigurationFile;
import io.systole.cib.configuration.ElementEquivalence;
import io.systole.cib.options.SetKind;
import io.systole.kernel.AgentName;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Writes a configuration as commands. Each object's commands are first tried on a draft. If the
 * result differs from the object, the object is written as XML, so nothing is lost.
 */
public final class ConfigurationAsCommands {

  private final ElementEquivalence equivalence;
  private final Draft trial;
  private final List<ConfigurationEdit> commands = new ArrayList<>();

  private ConfigurationAsCommands(Element exported) {
    this.equivalence = new ElementEquivalence(exported);
    this.trial = Draft.forReplay(exported, Optional.empty());
  }

  /** The commands that rebuild a configuration, each as its list of arguments. */
  public static List<List<String>> of(Element cib) throws AdminException {
    return editsOf(cib).stream().map(ConfigurationEdit::words).toList();
  }

  static List<ConfigurationEdit> editsOf(Element cib) throws AdminException {
    Element exported = ConfigurationFile.exported(cib);
    ConfigurationAsCommands export = new ConfigurationAsCommands(exported);
    for (String section : ConfigurationFile.SECTIONS) {
      List<Element> objects =
          exported.at("configuration", section).map(Element::children).orElse(ImmutableList.of());
      // Export ACL roles first, because users and groups refer to them.
      for (Element object :
          ImmutableList.sortedCopyOf(
              Comparator.comparing((Element one) -> !one.is("acl_role")), objects)) {
        export.add(section, object, objects.size() == 1);
      }
    }
    return List.copyOf(export.commands);
  }

  private void add(String section, Element object, boolean alone) throws AdminException {
    Optional<List<ConfigurationEdit>> edits =
        tried(section, object, alone, false).or(() -> tried(section, object, alone, true));
    AddElement verbatim = new AddElement(section, object);
    // Keep the object in the trial configuration, since objects exported later may refer to it.
    verbatim.edit(trial);
    commands.addAll(edits.orElse(List.of(verbatim)));
  }

  private Optional<List<ConfigurationEdit>> tried(
      String section, Element object, boolean alone, boolean force) {
    try {
      List<ConfigurationEdit> edits = edits(section, object, alone, force);
      boolean fits = edits.isEmpty() || equivalence.same(trial.tryOut(section, edits), object);
      return Optional.of(edits)
          .filter(_ -> fits && edits.stream().allMatch(ConfigurationAsCommands::isPlain));
    } catch (AdminException inexpressible) {
      return Optional.empty();
    }
  }

  private static boolean isPlain(ConfigurationEdit edit) {
    return edit.words().stream()
        .noneMatch(word -> word.isEmpty() || word.matches("(?s)-[^-].*|=.*|\".*"));
  }

  private static List<ConfigurationEdit> edits(
      String section, Element object, boolean alone, boolean force) throws AdminException {
    for (SetOptions.Scope scope : SetOptions.Scope.values()) {
      if (scope.section().equals(section) && alone) {
        return List.of(
            new SetOptions(
                scope,
                NameValueArguments.of(Element.of(section).plus(object), scope.kind()),
                force));
      }
    }
    return switch (section) {
      case "nodes" ->
          object.children().isEmpty()
              ? List.of()
              : List.of(
                  new SetNodeAttributes(
                      object.attribute("uname", object.id()),
                      NameValueArguments.of(object, SetKind.PARAMETERS),
                      NameValueArguments.of(object, SetKind.UTILIZATION)));
      case "resources" -> resource(object, Optional.empty(), force);
      case "constraints" -> List.of(constraint(object));
      case "fencing-topology" -> List.of(AddFenceLevel.of(object));
      case "tags" -> List.of(SetTag.of(object));
      case "acls" ->
          List.of(object.is("acl_role") ? SetAclRole.of(object) : AssignAclRoles.of(object));
      case "alerts" -> List.of(CreateAlert.of(object));
      default -> throw inexpressible(object);
    };
  }

  private static List<ConfigurationEdit> resource(
      Element resource, Optional<GroupPosition> group, boolean force) throws AdminException {
    ResourceSettings settings = ResourceSettings.of(resource);
    if (resource.is("primitive")) {
      AgentName agent = AgentCatalog.nameOf(resource);
      if (!AgentCatalog.parse(agent.toString()).equals(agent) || !settings.survivesAsWords()) {
        throw inexpressible(resource);
      }
      return List.of(
          new CreateResource(
              resource.id(),
              agent,
              settings,
              group,
              force
                  ? ImmutableSet.of(CreateResource.Flag.BARE, CreateResource.Flag.FORCE)
                  : ImmutableSet.of(CreateResource.Flag.BARE)));
    }
    List<Element> members = resource.children().stream().filter(CibFragments::isResource).toList();
    if (members.isEmpty() || !(resource.is("group") || resource.is("clone"))) {
      throw inexpressible(resource);
    }
    List<ConfigurationEdit> edits = new ArrayList<>();
    for (Element member : members) {
      edits.addAll(
          resource(
              member,
              Optional.of(GroupPosition.end(resource.id())).filter(_ -> resource.is("group")),
              force));
    }
    if (resource.is("clone")) {
      String member = members.getFirst().id();
      edits.add(
          new CloneResource(
              member,
              Optional.of(resource.id()).filter(id -> !id.equals(member + "-clone")),
              false,
              settings.meta()));
    } else if (!settings.isEmpty()) {
      edits.add(new UpdateResource(resource.id(), settings, force));
    }
    return List.copyOf(edits);
  }

  /**
   * Returns the edit that adds a constraint. Fails if its command would be misread, so that the
   * export uses XML instead. This happens if a rule contains quotes, which a shell would strip. It
   * also happens if a colocated resource is named like a keyword of the command, such as "on".
   */
  private static AddConstraint constraint(Element object) throws AdminException {
    AddConstraint edit = AddConstraint.of(object);
    if (edit.hasQuotedValue()
        || (edit.type() == AddConstraint.Type.COLOCATION && edit.needsFillers())) {
      throw inexpressible(object);
    }
    return edit;
  }

  private static AdminException inexpressible(Element object) {
    return AdminException.usage("no command makes this <" + object.name() + ">", "");
  }
}
