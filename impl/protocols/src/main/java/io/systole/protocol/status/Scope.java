package io.systole.protocol.status;

import io.systole.protocol.join.JoinState;
import io.systole.protocol.leadership.LeadershipState;
import io.systole.protocol.nodes.NodesState;
import io.systole.protocol.nodes.ParticipationState;
import io.systole.protocol.operations.LedgerState;
import io.systole.protocol.planning.PlannerState;
import io.systole.protocol.transition.TransitionState;

/** The states of the other machines, which {@link Status} reads and cannot change. */
public record Scope(
    NodeSettings settings,
    JoinState join,
    NodesState nodes,
    ParticipationState participation,
    LeadershipState leadership,
    PlannerState planner,
    TransitionState transition,
    LedgerState ledger,
    ProposalQueue proposals) {}
