package io.systole.protocol.status;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.CibSection;
import io.systole.cib.NodeState;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.options.AttributeSets;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.NvPair;
import io.systole.cib.options.SetKind;
import io.systole.kernel.NodeName;
import io.systole.protocol.nodes.NodeMembershipStatus;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;

/** Records a complete round in the CIB: its DC, the states of the nodes, and new nodes. */
final class JoinResultWriter {

  private static final String BOOTSTRAP = "cib-bootstrap-options";

  private JoinResultWriter() {}

  /** Returns the option {@code have-watchdog}, which Pacemaker's tools expect in every cluster. */
  static Element haveWatchdog(boolean any) {
    return inSet(BOOTSTRAP, ClusterOption.HAVE_WATCHDOG, Boolean.toString(any));
  }

  /** Picks the {@code <cluster_property_set>} for new options. Reuses a set without a rule. */
  private static String ownSet(Cib cib) {
    ImmutableList<String> sets =
        AttributeSets.unconditional(cib.section(CibSection.CRM_CONFIG), SetKind.CLUSTER_OPTIONS);
    return sets.isEmpty() || sets.contains(BOOTSTRAP) ? BOOTSTRAP : sets.getFirst();
  }

  private static Element inSet(String set, ClusterOption option, String value) {
    return Element.of("cluster_property_set", "id", set)
        .plus(NvPair.of(set + "-" + option.word(), option.word(), value));
  }

  /** The edit that sets a cluster option. An existing {@code cluster-name} is never changed. */
  private static Optional<CibEdit> fact(Cib cib, ClusterOption option, String value) {
    Optional<Element> pair =
        cib.section(CibSection.CRM_CONFIG)
            .descendants()
            .filter(
                element -> element.has("id") && element.attribute("name", "").equals(option.word()))
            .findFirst();
    if (pair.isEmpty()) {
      return Optional.of(new CibEdit.Modify("crm_config", inSet(ownSet(cib), option, value), true));
    }
    return pair.filter(old ->
            option != ClusterOption.CLUSTER_NAME && !old.attribute("value", "").equals(value))
        .map(old -> new CibEdit.Modify("crm_config", old.with("value", value), true));
  }

  static List<StatusEffect> write(
      Cib cib, StatusEvent.RoundCompleted round, Map<ClusterOption, String> ownOptions) {
    List<StatusEffect> effects = new ArrayList<>();
    effects.add(new StatusEffect.Configure(configuration(cib, round, ownOptions)));
    ImmutableList<CibEdit> states =
        states(cib, round, node -> effects.add(new StatusEffect.PurgeAttributes(node)));
    effects.add(new StatusEffect.Propose(EditPurpose.STATES, "", states));
    return effects;
  }

  private static ImmutableList<CibEdit> configuration(
      Cib cib, StatusEvent.RoundCompleted round, Map<ClusterOption, String> ownOptions) {
    ImmutableList.Builder<CibEdit> edits = ImmutableList.builder();
    edits.addAll(NodeEntryWriter.entries(cib, round.ids(), round.members()));
    if (cib.root()
        .at("configuration", "crm_config")
        .filter(e -> !e.children().isEmpty())
        .isEmpty()) {
      edits.add(new CibEdit.Modify("crm_config", haveWatchdog(false), true));
    }
    ownOptions.forEach((option, value) -> fact(cib, option, value).ifPresent(edits::add));
    return edits.build();
  }

  private static ImmutableList<CibEdit> states(
      Cib cib, StatusEvent.RoundCompleted round, Consumer<NodeName> purge) {
    NodeIds ids = round.ids();
    Map<NodeName, NodeMembershipStatus> standings = round.standings();
    String self = ids.of(cib, ids.self());
    ImmutableList.Builder<CibEdit> edits = ImmutableList.builder();
    Element root = Element.of("cib", "have-quorum", round.quorate() ? "1" : "0", "dc-uuid", self);
    edits.add(new CibEdit.Modify("", root, false));
    Set<String> taken = new TreeSet<>();
    for (NodeName node : ids.members()) {
      String id = ids.of(cib, node);
      taken.add(id);
      edits.addAll(NodeEntryWriter.withoutOtherStates(cib, node, id));
      edits.addAll(state(cib, id, node, requireNonNull(standings.get(node))));
    }
    for (Element state : cib.status().children(NodeState.TAG)) {
      NodeStates.name(state)
          // Skip an absent node whose id now belongs to a member with another name.
          .filter(_ -> !taken.contains(state.id()))
          .filter(node -> !ids.members().contains(node) && !new NodeState(state).isRemote())
          .ifPresent(node -> {
            NodeMembershipStatus standing = requireNonNull(standings.get(node));
            edits.addAll(state(cib, state.id(), node, standing));
            if (losesAttributes(cib, state, node, standing)) {
              purge.accept(node);
            }
          });
    }
    NodeStates.obstacle(cib, self, ids.self(), round.obstacle()).ifPresent(edits::add);
    // Create a state for a node that was fenced but never seen, or it would be fenced again.
    standings.forEach((node, standing) -> {
      if (standing == NodeMembershipStatus.FENCED
          && !ids.members().contains(node)
          && cib.nodeState(node).isEmpty()
          && NodeIds.isListed(cib, node)
          && !ids.isRemote(cib, node)) {
        edits.addAll(NodeStates.fenced(ids.of(cib, node), node));
      }
    });
    return edits.build();
  }

  /**
   * Returns the edits that record a node's state. A node that is lost or has no working controller
   * also loses its node attributes. Otherwise a leftover {@code shutdown} attribute would keep the
   * scheduler from fencing a node that never finishes its shutdown.
   */
  private static List<CibEdit> state(
      Cib cib, String id, NodeName node, NodeMembershipStatus standing) {
    List<CibEdit> presumed = NodeStates.presumedMember(cib, id, node).stream().toList();
    Function<CibEdit, List<CibEdit>> unclean =
        state ->
            ImmutableList.<CibEdit>builder()
                .add(state)
                .addAll(presumed)
                .add(NodeStates.forgetAttributes(id))
                .build();
    return switch (standing) {
      case MEMBER -> ImmutableList.of(NodeStates.member(id, node));
      case FENCED -> NodeStates.fenced(id, node);
      case AWAITED -> ImmutableList.of();
      case LEFT_BEHIND -> unclean.apply(NodeStates.leftBehind(id, node));
      case WITHOUT_CONTROLLER -> unclean.apply(NodeStates.withoutController(id, node));
      case LOST ->
          NodeStates.isRemoved(cib, id, node)
              ? ImmutableList.of(NodeStates.lost(id, node), NodeStates.forgetAttributes(id))
              : unclean.apply(NodeStates.lost(id, node));
    };
  }

  /**
   * Whether the attribute managers forget the node: only if it was fenced or has shut down. Any
   * other absent node may still run in another partition, and needs its attributes when it returns.
   */
  private static boolean losesAttributes(
      Cib cib, Element state, NodeName node, NodeMembershipStatus standing) {
    return standing == NodeMembershipStatus.FENCED
        || (standing != NodeMembershipStatus.AWAITED
            && NodeStates.isOnline(state)
            && NodeStates.isExpectedDown(cib, node));
  }
}
