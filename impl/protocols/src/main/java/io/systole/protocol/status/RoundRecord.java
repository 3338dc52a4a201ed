package io.systole.protocol.status;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.Cib;
import io.systole.cib.CibSection;
import io.systole.cib.NodeState;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.options.AttributeSets;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.SetKind;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.protocol.nodes.Standing;
import io.systole.protocol.status.ProposalQueue.Purpose;
import io.systole.xml.Element;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Records a complete round in the CIB: its DC, the states of the nodes, and new nodes. */
final class RoundRecord {

  private static final String BOOTSTRAP = "cib-bootstrap-options";

  private RoundRecord() {}

  /** Returns the option {@code have-watchdog}, which Pacemaker's tools expect in every cluster. */
  static Element haveWatchdog(boolean any) {
    return inSet(BOOTSTRAP, ClusterOption.HAVE_WATCHDOG, Boolean.toString(any));
  }

  /** Where the cluster's own options go. No set is added while one without a rule exists. */
  private static String ownSet(Cib cib) {
    ImmutableList<String> sets =
        AttributeSets.unconditional(cib.section(CibSection.CRM_CONFIG), SetKind.CLUSTER_OPTIONS);
    return sets.isEmpty() || sets.contains(BOOTSTRAP) ? BOOTSTRAP : sets.getFirst();
  }

  private static Element inSet(String set, ClusterOption option, String value) {
    return Element.of("cluster_property_set", "id", set)
        .plus(
            Element.of(
                "nvpair", "id", set + "-" + option.word(), "name", option.word(), "value", value));
  }

  /** The edit that makes an option true. A name that the cluster has is the administrator's. */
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

  static void write(StatusStep step, ImmutableSortedMap<NodeName, Standing> standings) {
    step.configure(newNodes(step, step.office().orElseThrow().members()));
    step.propose(Purpose.STATES, states(step, standings));
  }

  /**
   * The nodes that the CIB does not know yet, and the set that Pacemaker's tools put options in.
   */
  private static ImmutableList<CibEdit> newNodes(
      StatusStep step, ImmutableSortedSet<NodeName> members) {
    Cib cib = step.cib();
    ImmutableList.Builder<CibEdit> edits = ImmutableList.builder();
    edits.addAll(NodeListing.entries(cib, step.scope().settings(), members));
    if (cib.root()
        .at("configuration", "crm_config")
        .filter(e -> !e.children().isEmpty())
        .isEmpty()) {
      edits.add(new CibEdit.Modify("crm_config", haveWatchdog(false), true));
    }
    step.scope()
        .settings()
        .facts()
        .forEach((option, value) -> fact(cib, option, value).ifPresent(edits::add));
    return edits.build();
  }

  private static ImmutableList<CibEdit> states(StatusStep step, Map<NodeName, Standing> standings) {
    Cib cib = step.cib();
    View view = step.scope().join().view().orElseThrow();
    String self = step.idOf(step.self());
    ImmutableList.Builder<CibEdit> edits = ImmutableList.builder();
    Element root = Element.of("cib", "have-quorum", view.quorate() ? "1" : "0", "dc-uuid", self);
    edits.add(new CibEdit.Modify("", root, false));
    Set<String> taken = new TreeSet<>();
    for (NodeName node : view.members()) {
      String id = step.idOf(node);
      taken.add(id);
      edits.addAll(NodeListing.withoutOtherStates(cib, node, id));
      edits.addAll(state(cib, id, node, requireNonNull(standings.get(node))));
    }
    for (Element state : cib.status().children("node_state")) {
      NodeStates.name(state)
          // A member may have taken the state over, under its own name.
          .filter(_ -> !taken.contains(state.id()))
          .filter(node -> !view.members().contains(node) && !new NodeState(state).isRemote())
          .ifPresent(node -> {
            Standing standing = requireNonNull(standings.get(node));
            edits.addAll(state(cib, state.id(), node, standing));
            if (losesAttributes(step, state, node, standing)) {
              step.emit(new StatusEffect.PurgeAttributes(node));
            }
          });
    }
    NodeStates.obstacle(cib, self, step.self(), step.scope().leadership().obstacle())
        .ifPresent(edits::add);
    // A node that was never seen has no state. Without one it would be fenced again.
    standings.forEach((node, standing) -> {
      if (standing == Standing.FENCED
          && !view.members().contains(node)
          && cib.nodeState(node).isEmpty()
          && NodeIds.isListed(cib, node)
          && !RemoteFencing.isRemote(step.view(), node)) {
        edits.addAll(NodeStates.fenced(step.idOf(node), node));
      }
    });
    return edits.build();
  }

  /**
   * The scheduler does not fence a node that is shutting down. A node that takes no orders may not
   * complete its shutdown, so its attributes go.
   */
  private static List<CibEdit> state(Cib cib, String id, NodeName node, Standing standing) {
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
      case LOST -> unclean.apply(NodeStates.lost(id, node));
    };
  }

  /**
   * Only a node that was fenced or has left in order does. Any other may work on beyond a split,
   * also without fencing, and a purge would reach it when the parts meet again.
   */
  private static boolean losesAttributes(
      StatusStep step, Element state, NodeName node, Standing standing) {
    return standing == Standing.FENCED
        || (standing != Standing.AWAITED
            && NodeStates.isOnline(state)
            && NodeStates.isExpectedDown(step.cib(), node));
  }
}
