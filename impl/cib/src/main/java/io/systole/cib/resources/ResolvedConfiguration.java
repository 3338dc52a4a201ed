package io.systole.cib.resources;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.cib.NodeState;
import io.systole.cib.options.AttributeSets;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.ClusterOptions;
import io.systole.cib.options.IdReferenceResolver;
import io.systole.cib.options.OptionValues;
import io.systole.cib.rules.RuleInput;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.Map;
import java.util.Optional;

/** A CIB's configuration at a given time, with access to its options, tags and references. */
public final class ResolvedConfiguration {

  private final Element cib;
  private final Element configuration;
  private final IdReferenceResolver references;
  private final AttributeSets sets;
  private final RuleInput input;
  private final OptionValues options;

  private ResolvedConfiguration(Element cib, long nowEpochSeconds) {
    this.cib = cib;
    this.configuration = cib.child("configuration").orElse(Element.of("configuration"));
    this.references = IdReferenceResolver.of(cib);
    this.sets = new AttributeSets(cib, references);
    this.input = sets.at(nowEpochSeconds);
    this.options = ClusterOptions.of(cib, nowEpochSeconds);
  }

  /** Reads a whole CIB, and evaluates its rules for the given time. */
  public static ResolvedConfiguration of(Element cib, long nowEpochSeconds) {
    return new ResolvedConfiguration(cib, nowEpochSeconds);
  }

  public Element element() {
    return configuration;
  }

  public IdReferenceResolver references() {
    return references;
  }

  public AttributeSets sets() {
    return sets;
  }

  public RuleInput input() {
    return input;
  }

  public OptionValues options() {
    return options;
  }

  /** Maps each tag to its members, and each template to the resources made from it. */
  public ImmutableMap<String, ImmutableList<String>> tags() {
    return Tags.of(configuration, references);
  }

  public ResourceOptions resourceOptions() {
    return new ResourceOptions(sets, configuration);
  }

  public NodeAttributes nodeAttributes() {
    return new NodeAttributes(sets, input, options.text(ClusterOption.CLUSTER_NAME));
  }

  /** All attributes of a cluster node, the transient ones too. */
  public ImmutableMap<String, String> attributesOf(String node) {
    Element listed =
        configuration.child("nodes").stream()
            .flatMap(nodes -> nodes.children("node").stream())
            .filter(element -> NodeName.same(element.attribute("uname", ""), node))
            .findFirst()
            .orElse(Element.of("node", "uname", node));
    NodeAttributes reader = nodeAttributes();
    Map<String, String> attributes = reader.permanent(listed);
    state(node).ifPresent(state -> reader.putTransient(state, attributes));
    boolean coordinator =
        !listed.id().isEmpty() && listed.id().equals(cib.attribute("dc-uuid", ""));
    NodeAttributes.putKind(NodeKind.MEMBER, coordinator, attributes);
    return ImmutableMap.copyOf(attributes);
  }

  private Optional<Element> state(String node) {
    return NodeState.of(cib, node).map(NodeState::element);
  }
}
