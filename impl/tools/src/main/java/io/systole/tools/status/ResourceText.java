package io.systole.tools.status;

import io.systole.admin.AdminException;
import io.systole.admin.agents.AgentCatalog;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.cib.NameValueArguments;
import io.systole.admin.listing.ConstraintList;
import io.systole.admin.settings.Setting;
import io.systole.admin.status.ResourceDefinition;
import io.systole.admin.status.Watch;
import io.systole.cib.options.IdReferenceResolver;
import io.systole.cib.options.SetKind;
import io.systole.cib.secrets.RedactedData;
import io.systole.cib.secrets.SecretRedaction;
import io.systole.tools.command.Terminal;
import io.systole.xml.Element;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the configuration of a resource as text, with passwords hidden. */
final class ResourceText {

  private static final String INDENT = "  ";

  private final Terminal out;
  private final IdReferenceResolver references;

  ResourceText(Terminal out, IdReferenceResolver references) {
    this.references = references;
    this.out = out;
  }

  void print(ResourceDefinition resource) throws AdminException {
    Element definition = resource.definition();
    out.line(out.bold(definition.id()) + " (" + kind(definition) + ")");
    definition.attribute("description").ifPresent(text -> out.line(INDENT + text));
    settings("Parameters", resource, SetKind.PARAMETERS);
    settings("Meta-attributes", resource, SetKind.OPTIONS);
    settings("Utilization", resource, SetKind.UTILIZATION);
    section("Operations", operations(definition).toList());
    section("Members", members(definition).toList());
    section(
        "Constraints",
        ConstraintList.of(
                RedactedData.of(
                    Element.of("cib")
                        .plus(
                            Element.of("configuration")
                                .plus(
                                    Element.of("constraints")
                                        .withChildren(resource.constraints())))),
                Optional.empty())
            .constraints()
            .stream()
            .map(one -> one.id() + ": " + one.text())
            .toList());
    section("Under way", resource.progress().sentences());
    section("Crashes", resource.watches().stream().map(Watch::sentence).toList());
  }

  private void settings(String title, ResourceDefinition resource, SetKind kind) {
    section(
        title,
        resource.settings().stream()
            .filter(one -> one.kind() == kind)
            .map(one ->
                one.name() + "=" + one.value() + (isPlain(one) ? "" : " (" + one.origin() + ")"))
            .toList());
  }

  private static boolean isPlain(Setting setting) {
    return setting.source() == Setting.Source.OWN
        && setting.rule().isEmpty()
        && setting.nodes().isEmpty()
        && !setting.isStoredSecret();
  }

  private void section(String title, List<String> lines) {
    if (!lines.isEmpty()) {
      out.line(INDENT + title + ":");
      lines.forEach(line -> out.line(INDENT + INDENT + line));
    }
  }

  private Stream<String> members(Element container) {
    return container.children().stream()
        .filter(CibFragments::isResource)
        .flatMap(member ->
            Stream.concat(
                Stream.of(
                    member.id()
                        + " ("
                        + kind(member)
                        + ")"
                        + pairs(NameValueArguments.of(member, SetKind.PARAMETERS))),
                Stream.concat(operations(member), members(member)).map(INDENT::concat)));
  }

  private Stream<String> operations(Element resource) {
    return references.operations(references.withTemplate(resource)).stream()
        .map(op -> op.attribute("name", "") + pairs(op.without("id").without("name").attributes()));
  }

  private static String pairs(Map<String, String> values) {
    return values.entrySet().stream()
        .map(one ->
            " " + one.getKey() + "=" + SecretRedaction.STANDARD.value(one.getKey(), one.getValue()))
        .collect(Collectors.joining());
  }

  private String kind(Element resource) {
    return resource.is("primitive")
        ? AgentCatalog.nameOf(references.withTemplate(resource)).toString()
        : resource.name();
  }
}
