package io.systole.cib.resources;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.IdReferenceResolver;
import io.systole.cib.values.Score;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Computes the nodes to which a resource may migrate, without evaluating rules. It shares no code
 * with the scheduler's assignment, because the ledger uses it to check the scheduler's plans.
 */
public final class MigrationTargets {

  private static final String DISCOVERY = "resource-discovery";

  private final ResourceIds ids;
  private final List<NodeDefinition> nodes;
  private final boolean probes;

  /** Maps each resource or tag id to the scores of its locations that apply to every role. */
  private final ListMultimap<String, LocationConstraint.NodeScore> scores =
      MultimapBuilder.treeKeys().arrayListValues().build();

  /** Constraints that might turn probes off on some nodes. This class cannot determine which. */
  private final List<LocationConstraint> restrictions = new ArrayList<>();

  public MigrationTargets(ResolvedConfiguration configuration) {
    this.ids = new ResourceIds(configuration);
    this.nodes = NodeDefinition.all(configuration.element());
    this.probes = configuration.options().flag(ClusterOption.ENABLE_STARTUP_PROBES);
    configuration.element().child("constraints").stream()
        .flatMap(constraints -> constraints.children("rsc_location").stream())
        .forEach(location -> read(location, configuration.references()));
  }

  /**
   * The nodes that may run the primitive. This method considers only bans that name a node.
   *
   * @param isMachine whether the primitive runs a guest node, and so needs a cluster node
   */
  ImmutableSortedSet<NodeName> of(String primitive, boolean isMachine) {
    return ImmutableSortedSet.copyOf(
        nodes.stream()
            .filter(
                node -> node.bundle().isEmpty() && (!isMachine || node.kind() == NodeKind.MEMBER))
            .map(node -> NodeName.key(node.name()))
            .filter(NodeName::isValid)
            .map(NodeName::new)
            .filter(node -> scoresOf(primitive, node).noneMatch(score -> score <= -Score.INFINITY))
            .toList());
  }

  /**
   * Whether the primitive may be probed on the node. This is so if a location of the primitive,
   * even a ban, names the node. It is also so if the cluster probes the primitive everywhere:
   * startup probes are on, and no {@code resource-discovery} restricts them.
   */
  public boolean canProbe(String primitive, NodeName node) {
    return scoresOf(primitive, node).findAny().isPresent()
        || (probes && restrictions.stream().noneMatch(one -> isAbout(one, primitive)));
  }

  private void read(Element element, IdReferenceResolver references) {
    LocationConstraint location = LocationConstraint.of(element, references);
    Optional<LocationConstraint.NodeScore> score = location.byNode();
    List<LocationConstraint.Subject> plain =
        location.named().stream().filter(one -> one.role().matches("|Started")).toList();
    score.ifPresent(one -> plain.forEach(subject -> scores.put(subject.id(), one)));
    String discovery = element.attribute(DISCOVERY, "");
    boolean isUnderstood =
        score.isPresent() && !location.hasPattern() && plain.size() == location.named().size();
    if (discovery.equals("exclusive") || (discovery.equals("never") && !isUnderstood)) {
      restrictions.add(location);
    }
  }

  private Stream<Integer> scoresOf(String primitive, NodeName node) {
    return ids.owners(primitive).stream()
        .flatMap(owner -> scores.get(owner).stream())
        .filter(score -> NodeName.same(score.node(), node.value()))
        .map(LocationConstraint.NodeScore::score);
  }

  private boolean isAbout(LocationConstraint location, String primitive) {
    return location.named().stream().anyMatch(one -> ids.owners(primitive).contains(one.id()))
        || ids.owners(primitive).stream().anyMatch(owner -> location.matched(owner).isPresent());
  }
}
