package io.systole.protocol.controller;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.Intent;
import io.systole.cib.options.OptionValues;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.View;
import io.systole.protocol.join.HeldCib;
import io.systole.protocol.join.JoinPhase;
import io.systole.protocol.join.JoinRound;
import io.systole.protocol.join.JoinStage;
import io.systole.protocol.leadership.NodeList;
import io.systole.protocol.leadership.RoundFacts;
import io.systole.protocol.nodes.Expectations;
import io.systole.protocol.nodes.FencingPolicy;
import io.systole.protocol.nodes.NodeTracker;
import io.systole.protocol.nodes.Service;
import io.systole.protocol.nodes.Situation;
import io.systole.protocol.operations.Authority;
import io.systole.protocol.operations.Ending;
import io.systole.protocol.planning.PlannerEvent;
import io.systole.protocol.status.ClaimReader;
import io.systole.protocol.status.NodeSettings;
import io.systole.protocol.status.OrderReader;
import io.systole.protocol.status.PlanReader;
import io.systole.protocol.status.Scope;
import io.systole.protocol.status.StatusView;
import java.util.Optional;

/** Collects, for the event of one machine, the facts that other machines have. */
record Facts(Machines machines, ControllerState state) {

  NodeName self() {
    return machines.constants().self();
  }

  Epoch seen() {
    return state.seen();
  }

  Optional<View> view() {
    return state.join().view();
  }

  /** The round that this node leads, complete or not. */
  Optional<Epoch> round() {
    return state.join().round().map(JoinRound::epoch);
  }

  /** The round that this node leads, if it is in this stage. */
  Optional<Epoch> round(JoinStage stage) {
    return state.join().round().filter(round -> round.stage() == stage).map(JoinRound::epoch);
  }

  /** The nodes of the view; none before the first view. */
  ImmutableSortedSet<NodeName> reachable() {
    return view().map(View::nodes).orElse(ImmutableSortedSet.of());
  }

  /** The members of the view; none before the first view. */
  ImmutableSortedSet<NodeName> members() {
    return view().map(View::members).orElse(ImmutableSortedSet.of());
  }

  boolean has(Service daemon) {
    return state.participation().has(daemon);
  }

  OptionValues options() {
    return state.status().options();
  }

  Scope scope() {
    ControllerConstants constants = machines.constants();
    NodeList list = machines.leadership().nodes(state.leadership());
    return new Scope(
        new NodeSettings(
            self(),
            list.nodes(),
            constants.uuid(),
            constants.watchdogTimeout(),
            list.watchdogResetTime(),
            constants.facts(),
            constants.places()),
        state.join(),
        state.nodes(),
        state.participation(),
        state.leadership(),
        state.planner(),
        state.transition(),
        state.ledger(),
        state.proposals());
  }

  StatusView cib() {
    return new StatusView(state.status(), scope());
  }

  PlanReader plan() {
    return new PlanReader(cib());
  }

  ClaimReader claims() {
    return new ClaimReader(cib());
  }

  OrderReader orders() {
    return new OrderReader(cib());
  }

  Authority authority() {
    return new Authority(seen(), state.join().confirmed());
  }

  Situation situation() {
    return new Situation(view(), seen(), has(Service.FENCER), FencingPolicy.of(options()));
  }

  /** The facts of the round that this node leads. */
  RoundFacts roundFacts() {
    View view = view().orElseThrow();
    JoinRound round = state.join().round().orElseThrow();
    NodeTracker tracker = state.nodes().tracker();
    Expectations expected = cib().expectations();
    return new RoundFacts(
        view,
        SortedCollections.only(
            round.phases().keySet(),
            node -> round.phase(node) != JoinPhase.NONE && round.phase(node) != JoinPhase.WELCOMED),
        new RoundFacts.Peers(
            expected.up(),
            expected.down(),
            SortedCollections.only(tracker.fencings().keySet(), tracker::isFenced),
            tracker.givenUp(),
            cib().withoutDisk(view)),
        RoundFacts.Choices.of(options()),
        state.status().replica().synchronised(),
        state.join().held().map(HeldCib::replicas));
  }

  /** The end of an operation, for the planner. */
  PlannerEvent result(String label, Optional<TransitionKey> key, Ending ending) {
    Optional<TransitionKey> known = key.filter(one -> state.ledger().underWay(one).isPresent());
    return new PlannerEvent.ResultSeen(
        label, known, ending, known.flatMap(plan()::awaiting).isPresent());
  }

  /** The end of an operation that the ledger has under way. */
  PlannerEvent result(TransitionKey key, Ending ending) {
    Intent.Call call = state.ledger().underWay(key).orElseThrow().call();
    return result(call.resource() + " on " + call.node(), Optional.of(key), ending);
  }
}
