package io.systole.refinement.evidence;

import static io.systole.refinement.graph.Composition.arguments;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.ImmutableTable;
import com.google.common.collect.Sets;
import io.systole.cluster.corosync.TotemCounters;
import io.systole.conformance.tla.Tla;
import io.systole.kernel.NodeName;
import io.systole.kernel.Refusal;
import io.systole.kernel.Step;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import io.systole.protocol.evidence.EvidenceEffect;
import io.systole.protocol.evidence.EvidenceEvent;
import io.systole.protocol.evidence.EvidenceMachine;
import io.systole.protocol.evidence.EvidenceState;
import io.systole.refinement.evidence.EvidenceWorld.Fencing;
import io.systole.refinement.evidence.EvidenceWorld.Gather;
import io.systole.refinement.evidence.EvidenceWorld.Order;
import io.systole.refinement.evidence.EvidenceWorld.Power;
import io.systole.refinement.graph.Bounds;
import io.systole.refinement.graph.Composition;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** {@code spec/evidence/Evidence.tla}, made of a fencer's machine and the rule for Corosync. */
public final class EvidenceComposition implements Composition<EvidenceWorld> {
  private static final EvidenceMachine MACHINE = new EvidenceMachine();
  private static final ImmutableSet<NodeName> NOBODY = ImmutableSet.of();

  private final NodeName self;
  private final ImmutableSet<NodeName> peers;
  private final View view;

  public EvidenceComposition(Bounds bounds) {
    self = new NodeName("n" + bounds.number("Self"));
    peers =
        bounds.set("Peers").stream()
            .map(number -> new NodeName("n" + number))
            .collect(ImmutableSet.toImmutableSet());
    ImmutableSortedSet<NodeName> all =
        ImmutableSortedSet.copyOf(Sets.union(peers, ImmutableSet.of(self)));
    view = new View(new ViewId(1, self), all, all, 2, true);
  }

  @Override
  public EvidenceWorld initial() {
    return newView(
        new EvidenceWorld(
            EvidenceState.initial(self),
            new Power(NOBODY, false, Optional.empty()),
            new Gather(Optional.empty(), NOBODY, false),
            NOBODY));
  }

  @Override
  public Map<String, Tla> variables(EvidenceWorld world) {
    return world.variables();
  }

  @Override
  public void moves(EvidenceWorld world, Composition.Moves<EvidenceWorld> moves) {
    moves.may("ViewChanged", arguments(), newView(world));
    peers.forEach(peer -> ofPeer(world, peer, moves));
    ofDevices(world, moves);
    Gather gather = world.gather();
    if (gather.order().isPresent()) {
      Order order = gather.order().get();
      Optional<TotemCounters.Obstacle> obstacle =
          counters(gather.joined(), TotemCounters.JOINS_NEEDED, order.ofThisView() ? 0 : 1)
              .obstacleSince(counters(NOBODY, 0, 0), order.lost());
      boolean mistake =
          obstacle.isEmpty() && !Sets.union(gather.joined(), world.power().gone()).equals(peers);
      moves.may(
          "GatherEnded",
          arguments("o", Tla.of(obstacle.map(Enum::name).orElse("Taken"))),
          world.with(new Gather(Optional.empty(), NOBODY, gather.mistake() || mistake)));
    } else if (world.node().attempt() != EvidenceState.Attempt.NONE) {
      moves.may(
          "ExpulsionEnded",
          arguments(),
          take(world, new EvidenceEvent.ExpulsionEnded()).withWaiting(NOBODY));
    }
  }

  private EvidenceWorld newView(EvidenceWorld world) {
    Power power = world.power();
    Gather gather = world.gather();
    return take(world, new EvidenceEvent.ViewChanged(view))
        .withWaiting(NOBODY)
        .with(
            new Power(
                NOBODY, power.sawOff(), power.fencing().map(old -> new Fencing(old.node(), false))))
        .with(
            new Gather(
                gather.order().map(old -> new Order(old.lost(), false)), NOBODY, gather.mistake()));
  }

  private static void ofPeer(
      EvidenceWorld world, NodeName peer, Composition.Moves<EvidenceWorld> moves) {
    Tla n = EvidenceWorld.number(peer);
    Power power = world.power();
    Gather gather = world.gather();
    if (power.gone().isEmpty() && power.fencing().isEmpty()) {
      for (boolean fenced : ImmutableList.of(false, true)) {
        Optional<Fencing> fencing = Optional.of(new Fencing(peer, true)).filter(_ -> fenced);
        moves.may(
            "PowerLost",
            arguments("n", n, "fenced", Tla.of(fenced)),
            world.with(new Power(ImmutableSet.of(peer), power.sawOff(), fencing)));
      }
    }
    if (!power.gone().contains(peer)) {
      moves.may(
          "HeartbeatArrived",
          arguments("n", n),
          take(world, new EvidenceEvent.HeartbeatArrived(peer)));
    }
    EvidenceEvent silence = new EvidenceEvent.SilenceNoticed(peer);
    moves.may(
        "SilenceNoticed", arguments("n", n, "o", outcome(world, silence)), take(world, silence));
    if (world.node().is(peer, EvidenceState.Status.ANSWERING)) {
      EvidenceEvent grant = new EvidenceEvent.PatienceGranted(peer);
      boolean asked = world.node().attempt() == EvidenceState.Attempt.ASKING;
      moves.may(
          "PatienceGranted",
          arguments("n", n, "o", outcome(world, grant)),
          take(world, grant)
              .withWaiting(Sets.union(world.waiting(), asked ? ImmutableSet.of(peer) : NOBODY)));
    }
    if (world.node().resting().contains(peer)) {
      moves.may("PauseEnded", arguments("n", n), take(world, new EvidenceEvent.PauseEnded(peer)));
    }
    if (gather.order().isPresent() && gather.joined().isEmpty()) {
      moves.may(
          "JoinArrived",
          arguments("n", n),
          world.with(new Gather(gather.order(), ImmutableSet.of(peer), gather.mistake())));
    }
  }

  private void ofDevices(EvidenceWorld world, Composition.Moves<EvidenceWorld> moves) {
    Power power = world.power();
    if (world.node().query().isPresent()) {
      if (!power.sawOff() && power.gone().contains(world.node().query().get().node())) {
        moves.may(
            "DeviceSeesOff",
            arguments(),
            world.with(new Power(power.gone(), true, power.fencing())));
      }
      moves.may(
          "PowerReported",
          arguments(),
          take(world, new EvidenceEvent.PowerReported(power.sawOff()))
              .with(new Power(power.gone(), false, power.fencing())));
    }
    if (power.fencing().isPresent()) {
      Fencing fencing = power.fencing().get();
      EvidenceEvent event =
          new EvidenceEvent.FencingSucceeded(
              fencing.node(), fencing.ofThisView() ? view.id() : new ViewId(0, self));
      moves.may(
          "FencingSucceeded",
          arguments("o", outcome(world, event)),
          take(world, event).with(new Power(power.gone(), power.sawOff(), Optional.empty())));
    }
  }

  /** The counters after this node and each of {@code joined} have sent so many join messages. */
  private TotemCounters counters(Set<NodeName> joined, long joins, long rings) {
    ImmutableTable.Builder<NodeName, Integer, Long> packets = ImmutableTable.builder();
    peers.forEach(peer -> packets.put(peer, 0, joined.contains(peer) ? joins : 0));
    return new TotemCounters(packets.buildOrThrow(), joins, joins * (joined.size() + 1), 0, rings);
  }

  private static EvidenceWorld take(EvidenceWorld world, EvidenceEvent event) {
    Step<EvidenceState, EvidenceEffect> step = MACHINE.step(world.node(), event);
    Gather gather = world.gather();
    for (EvidenceEffect effect : step.effects()) {
      if (effect instanceof EvidenceEffect.Expel expel) {
        gather =
            new Gather(
                Optional.of(new Order(expel.lost(), true)), gather.joined(), gather.mistake());
      }
    }
    return new EvidenceWorld(step.state(), world.power(), gather, world.waiting());
  }

  private static Tla outcome(EvidenceWorld world, EvidenceEvent event) {
    return Tla.of(MACHINE.step(world.node(), event).refusal().map(Refusal::name).orElse("Taken"));
  }
}
