package io.systole.tools.pacemaker;

import com.google.common.collect.ImmutableList;
import io.systole.cib.options.CibOption;
import io.systole.cib.options.OptionDefinition;
import io.systole.cib.options.OptionScope;
import io.systole.cib.options.OptionType;
import io.systole.node.BuildIds;
import io.systole.scheduler.display.TextListWriter;
import io.systole.xml.Element;

/**
 * Describes the cluster options, meta-attributes or fencing parameters to tools such as {@code
 * pcs}. These tools expect the XML format of an agent's metadata.
 */
public enum OptionMetadataWriter {
  CLUSTER(OptionScope.CLUSTER, "cluster-options", "Cluster options"),
  PRIMITIVE(OptionScope.RESOURCE, "primitive-meta", "Resource meta-attributes"),
  FENCING(OptionScope.FENCING, "fence-attributes", "Parameters of all fence devices");

  private final OptionScope scope;
  private final String agent;
  private final String title;

  OptionMetadataWriter(OptionScope scope, String agent, String title) {
    this.scope = scope;
    this.agent = agent;
    this.title = title;
  }

  /** Adds the output of {@code --list-options}. XML always includes the deprecated options. */
  public void add(TextOrXmlOutput answer, boolean deprecated) {
    TextListWriter text = new TextListWriter();
    text.begin(title);
    for (CibOption option : scope.options()) {
      OptionDefinition facts = option.facts();
      if (deprecated || !facts.outworn()) {
        text.item(facts.word() + ": " + meaning(facts));
        text.indent();
        text.item(
            "Possible values: "
                + facts.allowed()
                + " (default: "
                + facts.standardForPeople()
                + ")");
        text.end();
      }
    }
    answer.add(text, ImmutableList.of(metadata(agent)));
  }

  /** The options as XML. Former option names are included, so that {@code pcs} accepts them. */
  Element metadata(String name) {
    Element.Builder parameters = Element.builder("parameters");
    scope.names().forEach((word, option) -> parameters.child(parameter(word, option.facts())));
    return Element.of("resource-agent", "name", name, "version", BuildIds.running())
        .plus(Element.builder("version").text("1.1").build())
        .plus(words("longdesc", title))
        .plus(words("shortdesc", title))
        .plus(parameters.build());
  }

  private static Element parameter(String name, OptionDefinition facts) {
    boolean select = facts.type() == OptionType.CHOICE;
    // Map to the few types that tools such as pcs know. Their type "string" accepts any value.
    String type =
        switch (facts.type()) {
          case FLAG -> "boolean";
          case NUMBER, SCORE -> "integer";
          case TIME -> "time";
          case SHARE -> "percentage";
          case CHOICE -> "select";
          case DATE, ZONE, TEXT -> "string";
        };
    Element.Builder content =
        Element.builder("content").attribute("type", type).attribute("default", facts.standard());
    if (select) {
      facts.choices().forEach(choice -> content.child(Element.of("option", "value", choice)));
    }
    String choices = select ? "  Allowed values: " + String.join(", ", facts.choices()) : "";
    return Element.of("parameter", "name", name)
        .plus(words("longdesc", meaning(facts) + choices))
        .plus(words("shortdesc", facts.meaning()))
        .plus(content.build());
  }

  private static String meaning(OptionDefinition facts) {
    return facts.meaning() + (facts.obeyed() ? "" : " It has no effect in Systole.");
  }

  private static Element words(String name, String text) {
    return Element.builder(name).attribute("lang", "en").text(text).build();
  }
}
