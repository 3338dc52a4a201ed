package io.systole.protocol.controller;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.LedgerEntry;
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
import io.systole.protocol.nodes.DcRound;
import io.systole.protocol.nodes.ExpectedNodeStates;
import io.systole.protocol.nodes.FencingContext;
import io.systole.protocol.nodes.FencingPolicy;
import io.systole.protocol.nodes.LocalDaemon;
import io.systole.protocol.nodes.NodeTracker;
import io.systole.protocol.operations.AcceptedDc;
import io.systole.protocol.operations.LedgerEntryOutcome;
import io.systole.protocol.planning.PlannerEvent;
import io.systole.protocol.status.NodeReader;
import io.systole.protocol.status.OrderReader;
import java.util.Optional;

/** Reads facts from the states of all machines, to build an event for one of the machines. */
record MachineFactCollector(Machines machines, ControllerState state) {

  NodeName self() {
    return machines.constants().self();
  }

  Epoch seen() {
    return state.seen();
  }

  Optional<View> view() {
    return state.join().view();
  }

  Optional<Epoch> round() {
    return state.join().round().map(JoinRound::epoch);
  }

  Optional<Epoch> round(JoinStage stage) {
    return state.join().round().filter(round -> round.stage() == stage).map(JoinRound::epoch);
  }

  ImmutableSortedSet<NodeName> reachable() {
    return view().map(View::nodes).orElse(ImmutableSortedSet.of());
  }

  ImmutableSortedSet<NodeName> members() {
    return view().map(View::members).orElse(ImmutableSortedSet.of());
  }

  boolean has(LocalDaemon daemon) {
    return state.participation().has(daemon);
  }

  OptionValues options() {
    return state.status().options();
  }

  NodeList listed() {
    return machines.leadership().nodes(state.leadership());
  }

  DcRound dcRound() {
    return state.dc().orElseThrow();
  }

  CibFactCollector cib() {
    return new CibFactCollector(this);
  }

  NodeReader nodes() {
    return new NodeReader(state.status());
  }

  OrderReader orders() {
    return new OrderReader(state.status(), self());
  }

  AcceptedDc authority() {
    return new AcceptedDc(seen(), state.join().confirmed());
  }

  FencingContext situation() {
    return new FencingContext(view(), seen(), has(LocalDaemon.FENCER), FencingPolicy.of(options()));
  }

  RoundFacts roundFacts() {
    View view = view().orElseThrow();
    JoinRound round = state.join().round().orElseThrow();
    NodeTracker tracker = state.nodes().tracker();
    ExpectedNodeStates expected = nodes().expectations();
    return new RoundFacts(
        view,
        SortedCollections.only(
            round.phases().keySet(),
            node -> round.phase(node) != JoinPhase.NONE && round.phase(node) != JoinPhase.WELCOMED),
        new RoundFacts.Peers(
            expected.up(),
            expected.down(),
            tracker.fencedNodes(),
            tracker.givenUp(),
            nodes().withoutDisk(view)),
        RoundFacts.Choices.of(options()),
        state.status().replica().synchronised(),
        state.join().held().map(HeldCib::replicas));
  }

  PlannerEvent result(String label, Optional<TransitionKey> key, LedgerEntryOutcome ending) {
    Optional<TransitionKey> known = key.filter(one -> state.ledger().underWay(one).isPresent());
    return new PlannerEvent.ResultSeen(
        label, known, ending, known.flatMap(cib()::awaiting).isPresent());
  }

  PlannerEvent result(TransitionKey key, LedgerEntryOutcome ending) {
    LedgerEntry.Call call = state.ledger().underWay(key).orElseThrow().call();
    return result(call.resource() + " on " + call.node(), Optional.of(key), ending);
  }
}
