package io.systole.protocol.controller;

import io.systole.kernel.NodeName;
import io.systole.protocol.election.Election;
import io.systole.protocol.election.ElectionConstants;
import io.systole.protocol.join.Join;
import io.systole.protocol.join.JoinConstants;
import io.systole.protocol.leadership.Leadership;
import io.systole.protocol.leadership.NodeList;
import io.systole.protocol.nodes.Nodes;
import io.systole.protocol.nodes.Participation;
import io.systole.protocol.operations.Ledger;
import io.systole.protocol.operations.Orders;
import io.systole.protocol.planning.Planner;
import io.systole.protocol.proposals.Proposals;
import io.systole.protocol.status.Status;
import io.systole.protocol.transition.Transition;

/** The controller's state machines and their fixed settings, without their states. */
record Machines(
    ControllerConstants constants,
    Election election,
    Join join,
    Participation participation,
    Nodes nodes,
    Leadership leadership,
    Planner planner,
    Transition transition,
    Ledger ledger,
    Orders orders,
    Status status,
    Proposals proposals) {

  static Machines of(ControllerConstants constants) {
    NodeName self = constants.self();
    return new Machines(
        constants,
        new Election(new ElectionConstants(self, constants.nodes().keySet())),
        new Join(new JoinConstants(self, ControllerConstants.MESSAGE_VERSION)),
        new Participation(),
        new Nodes(self),
        new Leadership(
            self,
            new NodeList(
                constants.nodes(), constants.minorityQuorum(), constants.watchdogResetTime())),
        new Planner(),
        new Transition(),
        new Ledger(),
        new Orders(self, constants.places().count()),
        new Status(self, constants.watchdogTimeout(), constants.facts(), constants.places()),
        new Proposals(Proposals.MAX_WAITING));
  }
}
