package io.systole.refinement.status;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import io.systole.cib.graph.GraphException;
import io.systole.cib.graph.GraphReader;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.options.ClusterOption;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.protocol.cib.ReasonForNoTerm;
import io.systole.protocol.controller.CibFactCollector;
import io.systole.protocol.controller.ControllerConstants;
import io.systole.protocol.controller.ControllerState;
import io.systole.protocol.election.ElectionState;
import io.systole.protocol.join.JoinRound;
import io.systole.protocol.join.JoinStage;
import io.systole.protocol.join.JoinState;
import io.systole.protocol.join.MemberPhase;
import io.systole.protocol.leadership.LeadershipState;
import io.systole.protocol.leadership.TermDecision;
import io.systole.protocol.nodes.DcRound;
import io.systole.protocol.nodes.JoinAdmission;
import io.systole.protocol.nodes.LocalDaemon;
import io.systole.protocol.nodes.NodeTracker;
import io.systole.protocol.nodes.NodesState;
import io.systole.protocol.nodes.ParticipationState;
import io.systole.protocol.nodes.PlannedFencingInProgress;
import io.systole.protocol.operations.Claims;
import io.systole.protocol.operations.LedgerState;
import io.systole.protocol.operations.OrdersState;
import io.systole.protocol.planning.PlanStage;
import io.systole.protocol.planning.PlannerState;
import io.systole.protocol.planning.WaitingPlanActions;
import io.systole.protocol.proposals.ProposalQueue;
import io.systole.protocol.status.EditPurpose;
import io.systole.protocol.status.NodeActionLimits;
import io.systole.protocol.status.StatusState;
import io.systole.protocol.transition.ActionStatus;
import io.systole.protocol.transition.TransitionRun;
import io.systole.protocol.transition.TransitionState;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/** The facts of the other machines, as {@code StatusScope.tla} has them. */
public record SpecScope(
    ImmutableSortedMap<NodeName, String> engine,
    Map<String, String> facts,
    int watchdog,
    Duration resetMillis,
    String uuid,
    int ownLimit,
    long seen,
    Optional<View> view,
    boolean confirmed,
    boolean leading,
    Optional<Dc> dcRound,
    ImmutableSortedSet<NodeName> awaited,
    ImmutableSortedSet<NodeName> givenUp,
    ImmutableSortedSet<NodeName> fenced,
    ImmutableSortedSet<NodeName> barred,
    ImmutableSortedSet<LocalDaemon> daemons,
    boolean overdue,
    boolean quorateOnce,
    boolean obstacle,
    boolean settled,
    List<Waiting> queue,
    ImmutableList<LedgerEntry> ledger,
    long transition,
    Optional<Plan> plan,
    Map<TransitionKey, Integer> links) {

  static final PlannedFencingInProgress REBOOT =
      new PlannedFencingInProgress(
          1, 1, "reboot", Duration.ZERO, Duration.ZERO, ImmutableSortedMap.of());

  /** The round of a DC. */
  public record Dc(
      boolean quorate,
      ImmutableSortedSet<NodeName> members,
      ImmutableSortedSet<NodeName> fenced,
      ImmutableSortedSet<NodeName> fencing,
      boolean held) {}

  /** A batch in the queue of proposals. */
  public record Waiting(EditPurpose purpose, String subject, long round) {}

  /** A plan whose actions have all begun. */
  public record Plan(List<SpecAction> actions, Map<String, String> attributes) {

    Element element() {
      Element.Builder graph = Element.builder("transition_graph").attributes(attributes);
      for (SpecAction action : actions) {
        graph.child(
            Element.of("synapse", "id", Integer.toString(action.id()))
                .plus(Element.of("action_set").plus(action.element())));
      }
      return graph.build();
    }

    TransitionRun run() {
      SortedMap<Integer, ActionStatus> status = new TreeMap<>();
      actions.forEach(action -> status.put(action.id(), action.status()));
      try {
        return TransitionRun.at(GraphReader.read(element()), status, Optional.empty());
      } catch (GraphException e) {
        throw new IllegalArgumentException(this + " is no plan", e);
      }
    }
  }

  CibFactCollector facts(StatusState status) {
    return CibFactCollector.of(constants(), state(status));
  }

  ControllerState state(StatusState status) {
    Epoch epoch = new Epoch(seen, SpecCib.SELF);
    return new ControllerState(
        ElectionState.initial(SpecCib.SELF),
        join(epoch),
        participation(),
        nodes(epoch),
        leadership(epoch),
        planner(),
        new TransitionState(transition, plan.map(Plan::run)),
        new LedgerState(
            true,
            TreePMap.from(Maps.uniqueIndex(ledger, LedgerEntry::key)),
            LedgerState.CLOSED.foreign(),
            LedgerState.CLOSED.waiting(),
            LedgerState.CLOSED.holdings(),
            LedgerState.CLOSED.refusals(),
            new LedgerState.Writes(
                ledger, Claims.NONE, ImmutableList.of(), false, ImmutableSet.of()),
            Optional.empty()),
        OrdersState.INITIAL,
        status,
        proposals());
  }

  ControllerConstants constants() {
    Map<ClusterOption, String> own = new TreeMap<>();
    for (ClusterOption option : ClusterOption.values()) {
      Optional.ofNullable(facts.get(option.word())).ifPresent(value -> own.put(option, value));
    }
    return new ControllerConstants(
        SpecCib.SELF,
        engine,
        uuid,
        Duration.ofSeconds(watchdog),
        resetMillis,
        ImmutableSortedMap.copyOf(own),
        false,
        NodeActionLimits.of(ownLimit, 2));
  }

  private JoinState join(Epoch epoch) {
    JoinRound round =
        new JoinRound(
            epoch,
            JoinStage.COMPLETE,
            ImmutableSortedMap.of(),
            ImmutableSortedMap.of(),
            Optional.empty());
    return new JoinState(
        epoch,
        view,
        Optional.empty(),
        confirmed ? MemberPhase.CONFIRMED : MemberPhase.OFFERED,
        Optional.of(epoch),
        Optional.empty(),
        Optional.of(round).filter(_ -> leading));
  }

  private NodesState nodes(Epoch epoch) {
    NodeTracker tracker =
        new NodeTracker(
            0,
            ImmutableSortedMap.of(),
            ImmutableSortedMap.copyOf(Maps.toMap(fenced, _ -> seen)),
            awaited,
            givenUp,
            ImmutableSortedMap.of(),
            ImmutableSortedMap.of(),
            new JoinAdmission(ImmutableSortedMap.of(), ImmutableSortedSet.of(), barred));
    Optional<DcRound> own =
        dcRound.map(dc ->
            new DcRound(
                epoch,
                dc.quorate(),
                dc.members(),
                dc.fenced(),
                ImmutableSortedMap.copyOf(Maps.toMap(dc.fencing(), _ -> REBOOT)),
                dc.held()));
    return new NodesState(tracker, own, NodesState.INITIAL.early());
  }

  private ParticipationState participation() {
    ImmutableSortedSet<LocalDaemon> late =
        overdue ? ImmutableSortedSet.of(LocalDaemon.EXECUTOR) : ImmutableSortedSet.of();
    return new ParticipationState(
        true,
        new ParticipationState.Daemons(daemons, ImmutableSortedSet.of(), late),
        false,
        0,
        Optional.empty(),
        false);
  }

  private LeadershipState leadership(Epoch epoch) {
    TermDecision decision =
        obstacle
            ? TermDecision.none(new ReasonForNoTerm("why", "how", ReasonForNoTerm.Awaits.NOTHING))
            : TermDecision.OF_QUORUM;
    return new LeadershipState(
        LeadershipState.NONE.part(),
        Optional.of(new LeadershipState.DecidedRound(epoch, decision)),
        quorateOnce,
        LeadershipState.NONE.ledger(),
        Optional.empty(),
        Optional.empty());
  }

  private PlannerState planner() {
    return new PlannerState(
        settled ? PlanStage.IDLE : PlanStage.SETTLING,
        PlannerState.INITIAL.demand(),
        0,
        ImmutableSortedSet.of(),
        new WaitingPlanActions(
            TreePMap.from(links), TreePSet.from(links.values()), TreePSet.empty()));
  }

  private ProposalQueue proposals() {
    ImmutableList<ProposalQueue.Batch> waiting =
        queue.stream()
            .map(one ->
                new ProposalQueue.Batch(
                    one.purpose(),
                    new Epoch(one.round(), SpecCib.SELF),
                    one.subject(),
                    ImmutableList.of()))
            .collect(toImmutableList());
    return new ProposalQueue(0, Optional.empty(), waiting, false, ProposalQueue.NONE.reached());
  }
}
