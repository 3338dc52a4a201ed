package io.systole.protocol.controller;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.graph.GraphAction;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.protocol.operations.LedgerState;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * The state of the DC after a complete join round.
 *
 * @param epoch of the round
 * @param members the nodes that take orders
 * @param quorate whether it acts for the whole cluster
 * @param stage of asking the scheduler and running its transition
 * @param demand for a new plan
 * @param asked the number of the last question
 * @param held whether scheduling waits for controllers that are being restarted
 * @param owed names of attributes, after their node's, that the scheduler should see before it
 *     decides
 * @param fencing the fencings that a plan has asked for and that have not ended, by target
 * @param fenced nodes that were fenced in this round, so that their history is gone on purpose
 * @param ledger the operations that wait or have begun
 * @param links between the running plan and the ledger
 */
public record DcState(
    Epoch epoch,
    ImmutableSortedSet<NodeName> members,
    boolean quorate,
    Stage stage,
    PlanDemand demand,
    long asked,
    boolean held,
    ImmutableSortedSet<String> owed,
    ImmutableSortedMap<NodeName, PlannedFencing> fencing,
    ImmutableSortedSet<NodeName> fenced,
    LedgerState ledger,
    PlanLinks links) {

  /** How far the DC is from a new CIB to nothing left to do. */
  public enum Stage {
    /** The members' states are on their way into the CIB. */
    SETTLING,
    /** No plan runs. */
    IDLE,
    /** The scheduler is thinking. */
    ASKED,
    /** A transition is under way. */
    RUNNING
  }

  /**
   * A fencing outlasts the plan that has asked for it. The next plan takes it over.
   *
   * @param transition the number of the last plan that had it, as {@code action}
   */
  public record PlannedFencing(long transition, GraphAction action, Duration timeout) {}

  static DcState begin(
      Epoch epoch, ImmutableSortedSet<NodeName> members, boolean quorate, boolean held) {
    return new DcState(
        epoch,
        members,
        quorate,
        Stage.SETTLING,
        PlanDemand.NONE.raised(PlanDemand.Level.REFUTED, "a round is complete"),
        0,
        held,
        ImmutableSortedSet.of(),
        ImmutableSortedMap.of(),
        ImmutableSortedSet.of(),
        LedgerState.CLOSED,
        PlanLinks.NONE);
  }

  /** Why the scheduler has to be asked once that is possible; empty if it has not. */
  public String wanted() {
    return demand.reason();
  }

  DcState at(Stage next) {
    return changed(copy -> copy.stage = next);
  }

  DcState with(PlanDemand next) {
    return changed(copy -> copy.demand = next);
  }

  DcState with(LedgerState next) {
    return changed(copy -> copy.ledger = next);
  }

  DcState with(PlanLinks next) {
    return changed(copy -> copy.links = next);
  }

  DcState asking(long number) {
    return at(Stage.ASKED).with(demand.met()).changed(copy -> copy.asked = number);
  }

  DcState released() {
    return changed(copy -> copy.held = false);
  }

  DcState fencing(NodeName node, PlannedFencing planned) {
    return changed(copy -> copy.fencing = SortedCollections.with(fencing, node, planned));
  }

  DcState notFencing(NodeName node) {
    return changed(copy -> copy.fencing = SortedCollections.without(fencing, node));
  }

  DcState down(NodeName node) {
    return changed(copy -> {
      copy.members = SortedCollections.without(members, node);
      copy.fenced = SortedCollections.with(fenced, node);
    });
  }

  DcState owing(NodeName node, String attribute) {
    return owing(SortedCollections.with(owed, node + " " + attribute));
  }

  DcState owing(ImmutableSortedSet<String> next) {
    return changed(copy -> copy.owed = next);
  }

  DcState notOwing(NodeName node, String attribute) {
    return owing(SortedCollections.without(owed, node + " " + attribute));
  }

  private DcState changed(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return new DcState(
        epoch,
        copy.members,
        quorate,
        copy.stage,
        copy.demand,
        copy.asked,
        copy.held,
        copy.owed,
        copy.fencing,
        copy.fenced,
        copy.ledger,
        copy.links);
  }

  /** The components that can change. */
  private final class Copy {
    ImmutableSortedSet<NodeName> members = members();
    Stage stage = stage();
    PlanDemand demand = demand();
    long asked = asked();
    boolean held = held();
    ImmutableSortedSet<String> owed = owed();
    ImmutableSortedMap<NodeName, PlannedFencing> fencing = fencing();
    ImmutableSortedSet<NodeName> fenced = fenced();
    LedgerState ledger = ledger();
    PlanLinks links = links();
  }
}
