package io.systole.protocol.planning;

import com.google.common.collect.ImmutableSortedSet;
import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * The state of the DC's planning.
 *
 * @param questions how often the scheduler was asked; also the number of the last request
 * @param owed the node attributes that the DC has set and the CIB still lacks; planning waits
 */
@RecordBuilder
public record PlannerState(
    PlanStage stage,
    NeedForNewPlan demand,
    long questions,
    ImmutableSortedSet<NodeAttribute> owed,
    WaitingPlanActions links)
    implements PlannerStateBuilder.With {

  public static final PlannerState INITIAL = off(0);

  static PlannerState off(long questions) {
    return new PlannerState(
        PlanStage.OFF,
        NeedForNewPlan.NONE,
        questions,
        ImmutableSortedSet.of(),
        WaitingPlanActions.NONE);
  }

  /** Whether this node is the DC and has written each {@code <node_state>} for its round. */
  public boolean isSettled() {
    return stage != PlanStage.OFF && stage != PlanStage.SETTLING;
  }

  public boolean isRunning() {
    return stage == PlanStage.RUNNING;
  }

  /** Whether the planner would ask the scheduler now, if the other machines are ready. */
  public boolean wantsToAsk() {
    return stage == PlanStage.IDLE && owed.isEmpty() && demand.exists();
  }

  /** Whether the planner is idle: it is ready to plan, but nothing requires a plan. */
  public boolean rests(PlanningPreconditions readiness) {
    return stage == PlanStage.IDLE && owed.isEmpty() && !demand.exists() && readiness.isComplete();
  }

  PlannerState asking() {
    return new PlannerState(PlanStage.ASKED, demand.met(), questions + 1, owed, links);
  }
}
