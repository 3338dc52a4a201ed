package io.systole.protocol.status;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Lists;
import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.cib.history.ClaimSection;
import io.systole.cib.history.LedgerSection;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.View;
import io.systole.protocol.nodes.DcRound;
import io.systole.protocol.nodes.Expectations;
import io.systole.protocol.operations.ActionLimits;
import io.systole.xml.Element;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads the facts about nodes that the other machines need from the CIB and the attributes. */
public record StatusView(StatusState state, Scope scope) {

  /** The attribute by which a node announces that it leaves. */
  static final String SHUTDOWN = "shutdown";

  Cib cib() {
    return state.cib();
  }

  NodeName self() {
    return scope.settings().self();
  }

  /** Whether this node's CIB has all edits that the next plan has to see. */
  boolean isCurrent() {
    return scope.proposals().isSettledIn(cib());
  }

  public Expectations expectations() {
    return new Expectations(recorded(NodeState::isExpectedUp), recorded(NodeState::isExpectedDown));
  }

  /** The cluster nodes that have a state. */
  public ImmutableSortedSet<NodeName> clusterNodes() {
    return recorded(node -> !node.isRemote());
  }

  private ImmutableSortedSet<NodeName> recorded(Predicate<NodeState> condition) {
    return cib().status().children("node_state").stream()
        .map(NodeState::new)
        .filter(condition)
        .flatMap(node -> node.name().stream())
        .collect(ImmutableSortedSet.toImmutableSortedSet(Comparator.naturalOrder()));
  }

  /** Whether it is a remote or guest node. */
  public boolean isRemote(NodeName node) {
    return RemoteFencing.isRemote(this, node);
  }

  /** The node with whose fencing a plan for this CIB is certain to begin. */
  public Optional<NodeName> certainLoss(View view) {
    return CertainFencing.of(state, view);
  }

  /** The nodes of a view whose replicas can't store the CIB. */
  public ImmutableSortedSet<NodeName> withoutDisk(View view) {
    return SortedCollections.only(
        view.nodes(), node -> state.attributesOf(node).containsKey(NodeState.DISK_FAULT));
  }

  /** Whether a node has announced that it leaves. */
  public boolean isLeaving(NodeName node) {
    return state.attributesOf(node).containsKey(SHUTDOWN);
  }

  /** Whether the DC has allowed a node to go. */
  public boolean isLetGo(NodeName node) {
    return scope.proposals().holdsShutdownOf(node) || NodeStates.isExpectedDown(cib(), node);
  }

  /** The limits for the ledger's next dispatch. */
  public ActionLimits limits(DcRound dcRound) {
    ActionLimits planned = state.capacity().limits();
    // The scheduler trusts the history of such a node, although it cannot report.
    boolean unheard =
        scope.nodes().tracker().awaited().stream()
            .flatMap(node -> cib().nodeState(node).stream())
            .anyMatch(node -> new NodeState(node).hasController());
    return new ActionLimits(
        dcRound.working(),
        unheard,
        planned.places(),
        planned.otherPlaces(),
        planned.batch(),
        planned.migrations());
  }

  /**
   * Returns the CIB for the scheduler, with the DC's own ledger, quorum state and id, whatever the
   * CIB had. {@code no-quorum-panic} marks a quorum that was lost rather than not yet reached. Only
   * then may the policy {@code fence} act.
   */
  public Element question(DcRound dcRound) {
    Element status =
        ClaimSection.with(
            LedgerSection.with(cib().status(), scope.ledger().entries().values()),
            scope.ledger().holdings().claims().stream().toList());
    Element root =
        cib()
            .root()
            .withChildren(
                Lists.transform(cib().root().children(), part -> part.is("status") ? status : part))
            .with("have-quorum", dcRound.quorate() ? "1" : "0")
            .with("dc-uuid", NodeIds.of(this, self()));
    boolean lost = !dcRound.quorate() && scope.leadership().quorateOnce();
    return lost ? root.with("no-quorum-panic", "1") : root.without("no-quorum-panic");
  }
}
