package io.systole.agents;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.Task;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.util.Optional;

/**
 * The metadata of an agent.
 *
 * @param ocfVersion the version of the OCF standard that the agent follows, or empty
 * @param description a description in one line, or empty
 * @param parameters the parameters, in the agent's order
 * @param actions the actions, in the agent's order; a name may repeat with other intervals or roles
 */
public record AgentMetadata(
    String name,
    String version,
    String ocfVersion,
    String description,
    ImmutableList<Parameter> parameters,
    ImmutableList<Action> actions) {

  /**
   * One parameter.
   *
   * @param uniqueGroup the name of a group of parameters, or empty. No two resources may have the
   *     same values for a whole group
   * @param reloadable whether a change needs no restart
   * @param type the type of the value, such as {@code string}
   * @param description a description in one line, or empty
   */
  public record Parameter(
      String name,
      boolean required,
      String uniqueGroup,
      boolean reloadable,
      String type,
      Optional<String> defaultValue,
      String description) {}

  /**
   * One action.
   *
   * @param timeout the timeout as the agent writes it, such as {@code 20s}, or empty
   * @param interval the interval as the agent writes it, or empty
   * @param role the resource role that a monitor is for, or empty
   * @param automatic whether a fence agent's {@code on} must run when a node joins (unfencing)
   * @param onTarget whether a fence agent must run the action on the target node itself
   */
  public record Action(
      String name,
      String timeout,
      String interval,
      String role,
      boolean automatic,
      boolean onTarget) {}

  /**
   * Parses the output of {@code meta-data}.
   *
   * @throws XmlException if the output is no XML, or not a {@code resource-agent}
   */
  public static AgentMetadata parse(String document) throws XmlException {
    Element root = Xml.parse(withoutDocumentType(document));
    if (!root.is("resource-agent")) {
      throw new XmlException(
          root.line(), 1, "'" + root.name() + "' where 'resource-agent' belongs");
    }
    return new AgentMetadata(
        root.attribute("name", ""),
        root.attribute("version", ""),
        root.child("version").map(v -> v.text().strip()).orElse(""),
        root.attribute("shortdesc")
            .or(() -> root.child("shortdesc").map(Element::text))
            .map(String::strip)
            .orElse(""),
        children(root, "parameters", "parameter").stream()
            .map(AgentMetadata::parameter)
            .collect(ImmutableList.toImmutableList()),
        children(root, "actions", "action").stream()
            .map(AgentMetadata::action)
            .collect(ImmutableList.toImmutableList()));
  }

  public boolean hasParameter(String parameter) {
    return parameters.stream().anyMatch(p -> p.name().equals(parameter));
  }

  public boolean hasAction(String action) {
    return actions.stream().anyMatch(a -> a.name().equals(action));
  }

  /**
   * The action that applies new parameters to a running resource, if any. Since OCF 1.1 this action
   * is {@code reload-agent}, and {@code reload} only reloads the service's own configuration.
   */
  public Optional<String> reloadAction() {
    boolean old = ocfVersion.isEmpty() || ocfVersion.equals("1.0") || ocfVersion.startsWith("0");
    return Optional.of("reload-agent")
        .filter(this::hasAction)
        .or(() -> Optional.of("reload").filter(name -> old && hasAction(name)));
  }

  /**
   * The parameters whose change needs a restart, because a reload cannot apply them. An empty
   * Optional means that the agent cannot reload, so every change needs a restart.
   */
  public Optional<ImmutableSortedSet<String>> restartParameters() {
    return reloadAction()
        .map(action ->
            ImmutableSortedSet.copyOf(
                parameters.stream()
                    .filter(p ->
                        Task.of(action) == Task.RELOAD
                            ? !p.uniqueGroup().isEmpty()
                            : !p.reloadable())
                    .map(Parameter::name)
                    .toList()));
  }

  private static ImmutableList<Element> children(Element root, String list, String item) {
    return root.child(list).map(found -> found.children(item)).orElse(ImmutableList.of());
  }

  private static Parameter parameter(Element parameter) {
    Element content = parameter.child("content").orElse(Element.of("content"));
    return new Parameter(
        parameter.attribute("name", ""),
        isTrue(parameter, "required"),
        parameter
            .attribute("unique-group")
            .orElse(isTrue(parameter, "unique") ? parameter.attribute("name", "") : ""),
        isTrue(parameter, "reloadable"),
        content.attribute("type", "string"),
        content.attribute("default"),
        parameter.child("shortdesc").map(d -> d.text().strip()).orElse(""));
  }

  private static Action action(Element action) {
    return new Action(
        action.attribute("name", ""),
        action.attribute("timeout", ""),
        action.attribute("interval", ""),
        action.attribute("role", ""),
        isTrue(action, "automatic"),
        isTrue(action, "on_target"));
  }

  private static boolean isTrue(Element element, String attribute) {
    String value = element.attribute(attribute, "0");
    return value.equals("1") || value.equals("true");
  }

  /**
   * Removes a {@code DOCTYPE} that defines nothing. Many agents print such a declaration, and the
   * XML parser refuses every document that has a {@code DOCTYPE}.
   */
  static String withoutDocumentType(String document) {
    String xml = document.strip();
    int start = xml.indexOf("<!DOCTYPE");
    int end = xml.indexOf('>', Math.max(start, 0));
    int internal = xml.indexOf('[', Math.max(start, 0));
    boolean simple = start >= 0 && end > start && (internal < 0 || internal > end);
    return simple ? xml.substring(0, start) + xml.substring(end + 1) : xml;
  }
}
