package io.systole.scheduler.state;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.cib.options.IdReferenceResolver;
import io.systole.cib.options.OptionValues;
import io.systole.cib.options.ResourceOption;
import io.systole.cib.resources.GuestConnections;
import io.systole.cib.resources.ResolvedConfiguration;
import io.systole.cib.resources.ResourceOptions;
import io.systole.cib.rules.Dates;
import io.systole.cib.rules.RuleInput;
import io.systole.cib.values.Values;
import io.systole.xml.Element;
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;

/** Reads resources from the configuration at one moment. It does not look at the status. */
final class ResourceDefinitionReader {

  private final Element section;
  private final IdReferenceResolver references;
  private final ResourceOptions options;
  private final RuleInput input;
  private final ZoneId zone;

  ResourceDefinitionReader(ResolvedConfiguration configuration) {
    this.section = configuration.element().child("resources").orElse(Element.of("resources"));
    this.references = configuration.references();
    this.options = configuration.resourceOptions();
    this.input = configuration.input();
    this.zone = configuration.sets().zone();
  }

  /** The outermost resources, followed by a generated connection for each guest node. */
  ImmutableList<ParsedResourceDefinition> configured() {
    ImmutableList.Builder<ParsedResourceDefinition> all = ImmutableList.builder();
    for (Element child : section.children()) {
      if (!child.is("template")) {
        all.add(read(child, ImmutableMap.of()));
      }
    }
    for (Element connection : GuestConnections.of(section)) {
      all.add(read(connection, ImmutableMap.of()));
    }
    return all.build();
  }

  /**
   * Reads one resource with its parts, except a bundle's parts, which are created later.
   *
   * @param around the options of the enclosing resource
   */
  ParsedResourceDefinition read(Element written, Map<String, String> around) {
    Element xml = references.withTemplate(written);
    Resource.Kind kind = ParsedResourceDefinition.kind(xml);
    Map<String, String> meta = options.options(xml, around, input);
    boolean madeAnonymous = false;
    if (kind == Resource.Kind.CLONE) {
      meta.putIfAbsent("resource-stickiness", "1");
      madeAnonymous = forbidUniqueServices(xml, meta);
    }
    if (references.missingTemplate(written).isPresent()) {
      // The template is missing, so no agent could start or stop the resource.
      meta.put("is-managed", "false");
    }
    ParsedResourceDefinition definition =
        new ParsedResourceDefinition(xml, OptionValues.of(meta), operations(xml));
    definition.pausedUntil =
        definition
            .options
            .usable(ResourceOption.MONITORS_PAUSED_UNTIL)
            .map(date -> Dates.parse(date, 0, zone).orElse(0))
            .orElse(0L);
    definition.madeAnonymous = madeAnonymous;
    ImmutableList.Builder<ParsedResourceDefinition> parts = ImmutableList.builder();
    for (Element part : parts(xml, kind)) {
      parts.add(read(part, meta));
    }
    definition.parts = parts.build();
    return definition;
  }

  private ImmutableList<Operation> operations(Element xml) {
    return references.operations(xml).stream()
        .map(Operation::of)
        .collect(ImmutableList.toImmutableList());
  }

  private static ImmutableList<Element> parts(Element xml, Resource.Kind kind) {
    return switch (kind) {
      case PRIMITIVE, BUNDLE -> ImmutableList.of();
      case GROUP -> xml.children("primitive");
      case CLONE ->
          xml.children().stream()
              .filter(child -> child.is("primitive") || child.is("group"))
              .limit(1)
              .collect(ImmutableList.toImmutableList());
    };
  }

  /**
   * Makes a clone of system services anonymous: they have no parameters, so two instances on one
   * node would be the same service. Returns whether the clone was configured as unique.
   */
  private boolean forbidUniqueServices(Element clone, Map<String, String> meta) {
    boolean service =
        clone
            .descendants()
            .filter(e -> e.is("primitive"))
            .map(references::withTemplate)
            .anyMatch(ResourceDefinitionReader::isService);
    if (!service) {
      return false;
    }
    boolean several = Values.integer(Optional.ofNullable(meta.get("clone-node-max")), 1) > 1;
    boolean unique = Values.bool(Optional.ofNullable(meta.get("globally-unique")), several);
    meta.put("globally-unique", "false");
    meta.put("clone-node-max", "1");
    return unique;
  }

  static boolean isService(Element primitive) {
    String standard = primitive.attribute("class", "");
    return standard.equals("lsb") || standard.equals("systemd") || standard.equals("service");
  }
}
