package io.systole.refinement.trace;

import io.systole.conformance.Protocol;
import io.systole.conformance.binding.NodeNumbering;
import io.systole.kernel.Machine;
import io.systole.kernel.NodeName;
import io.systole.protocol.cib.CibEffect;
import io.systole.protocol.cib.CibEvent;
import io.systole.protocol.cib.CibReplica;
import io.systole.protocol.cib.CibState;
import io.systole.protocol.election.Election;
import io.systole.protocol.election.ElectionConstants;
import io.systole.protocol.election.ElectionEffect;
import io.systole.protocol.election.ElectionEvent;
import io.systole.protocol.election.ElectionState;
import io.systole.protocol.election.Round;
import io.systole.protocol.election.Vote;
import io.systole.protocol.fencing.FencingEvent;
import io.systole.protocol.fencing.FencingMachine;
import io.systole.protocol.fencing.FencingState;
import io.systole.protocol.join.Join;
import io.systole.protocol.join.JoinEvent;
import io.systole.protocol.transition.Transition;
import io.systole.protocol.transition.TransitionEvent;
import io.systole.refinement.cib.CibBounds;
import io.systole.refinement.cib.CibComposition;
import io.systole.refinement.election.ElectionBounds;
import io.systole.refinement.election.ElectionComposition;
import io.systole.refinement.fencing.FencingComposition;
import io.systole.refinement.fencing.FencingModels;
import io.systole.refinement.graph.Bounds;
import io.systole.refinement.graph.Composition;
import io.systole.refinement.join.JoinBounds;
import io.systole.refinement.join.JoinComposition;
import io.systole.refinement.manifest.Configuration;
import io.systole.refinement.manifest.Manifest;
import io.systole.refinement.spec.Specs;
import io.systole.refinement.transition.TransitionComposition;
import io.systole.refinement.transition.TransitionGraphTest;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** Samples the steps of a protocol's machine on random walks through the models of its manifest. */
final class SampledModels {
  private static final int WALKS = 60;
  private static final int STEPS = 60;

  private SampledModels() {}

  static StepSamples of(Protocol protocol) throws IOException {
    StepSamples samples = new StepSamples();
    Manifest manifest = Specs.manifest(protocol.word());
    for (String model : manifest.graphs().keySet()) {
      String config = Files.readString(manifest.folder().resolve(model + ".cfg"));
      Bounds bounds = new Bounds(Configuration.constants(config));
      walk(composition(protocol, model, bounds, samples));
    }
    samples.repeatEvents();
    if (protocol == Protocol.CIB) {
      fillProposals(samples);
      failStorage(samples);
    } else if (protocol == Protocol.ELECTION) {
      voteLate(samples);
    }
    return samples;
  }

  private static Composition<?> composition(
      Protocol protocol, String model, Bounds bounds, StepSamples samples) {
    return switch (protocol) {
      case LEDGER, NODES -> throw new IllegalArgumentException(protocol + " is not in the suite");
      case ELECTION ->
          new ElectionComposition(
              ElectionBounds.of(bounds),
              node -> samples.watched(new Election(node), ElectionEvent.class, _ -> node.self()));
      case JOIN ->
          new JoinComposition(
              JoinBounds.of(bounds),
              node -> samples.watched(new Join(node), JoinEvent.class, _ -> node.self()));
      case TRANSITION ->
          new TransitionComposition(
              TransitionGraphTest.graphs(),
              TransitionGraphTest.offered(),
              samples.watched(new Transition(), TransitionEvent.class, _ -> new NodeName("n1")));
      case CIB ->
          new CibComposition(
              CibBounds.of(bounds),
              samples.watched(new CibReplica(), CibEvent.class, CibState::self));
      case FENCING ->
          new FencingComposition(
              FencingModels.of(model),
              FencingModels.BINDING,
              samples.watched(new FencingMachine(), FencingEvent.class, FencingState::self));
    };
  }

  /** The machine takes every possible step in each state on the way, also those that it refuses. */
  private static <W> void walk(Composition<W> composition) {
    Random random = new Random(1);
    for (int walk = 0; walk < WALKS; walk++) {
      W world = composition.initial();
      for (int i = 0; i < STEPS; i++) {
        W now = world;
        Map<String, List<W>> moves = new TreeMap<>();
        composition.moves(
            now,
            (action, _, next) -> {
              if (!next.equals(now)) {
                moves.computeIfAbsent(action, _ -> new ArrayList<>()).add(next);
              }
            });
        if (moves.isEmpty()) {
          break;
        }
        world = any(any(List.copyOf(moves.values()), random), random);
      }
    }
  }

  private static <T> T any(List<T> all, Random random) {
    return all.get(random.nextInt(all.size()));
  }

  /** A random walk seldom has a vote after one of a later round. */
  private static void voteLate(StepSamples samples) {
    StepSamples.Sample taken = taken(samples, ElectionEvent.VoteDelivered.class).getFirst();
    ElectionEvent.VoteDelivered late = (ElectionEvent.VoteDelivered) taken.event();
    Round round = late.vote().round();
    Vote next = new Vote(new Round(round.view(), round.number() + 1), late.vote().seen());
    Machine<ElectionState, ElectionEvent, ElectionEffect> machine =
        samples.watched(
            new Election(new ElectionConstants(taken.node(), NodeNumbering.count(3).all())),
            ElectionEvent.class,
            _ -> taken.node());
    ElectionState state = (ElectionState) taken.pre();
    var _ =
        machine.step(
            machine.step(state, new ElectionEvent.VoteDelivered(late.sender(), next)).state(),
            late);
  }

  /** A random walk seldom has a change after a failed write. */
  private static void failStorage(StepSamples samples) {
    Machine<CibState, CibEvent, CibEffect> machine =
        samples.watched(new CibReplica(), CibEvent.class, CibState::self);
    List<StepSamples.Sample> changes = taken(samples, CibEvent.ChangeProposed.class);
    for (StepSamples.Sample sample : taken(samples, CibEvent.Delivered.class)) {
      CibState state = (CibState) sample.step().state();
      if (state.synchronised() && state.storage().underWay().isPresent()) {
        CibState failing = machine.step(state, new CibEvent.StoringFailed("full")).state();
        for (StepSamples.Sample change : changes) {
          var _ = machine.step(failing, (CibEvent) change.event());
        }
      }
    }
  }

  private static List<StepSamples.Sample> taken(StepSamples samples, Class<?> events) {
    return samples.byKind().stream()
        .flatMap(List::stream)
        .filter(sample -> events.isInstance(sample.event()) && sample.step().refusal().isEmpty())
        .toList();
  }

  /** The models have a smaller limit of proposals than the product. */
  private static void fillProposals(StepSamples samples) {
    StepSamples.Sample taken = taken(samples, CibEvent.ChangeProposed.class).getFirst();
    CibEvent.ChangeProposed proposed = (CibEvent.ChangeProposed) taken.event();
    CibState state = (CibState) taken.step().state();
    long request = proposed.request();
    while (state.proposals().size() < CibState.MAX_PROPOSALS) {
      state =
          new CibReplica()
              .step(state, new CibEvent.ChangeProposed(++request, proposed.change()))
              .state();
    }
    var _ =
        samples
            .watched(new CibReplica(), CibEvent.class, CibState::self)
            .step(state, new CibEvent.ChangeProposed(request + 1, proposed.change()));
  }
}
