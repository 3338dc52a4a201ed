package io.systole.refinement.store;

import com.google.common.collect.Collections2;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import io.systole.coordination.replica.ReplicaState;
import io.systole.coordination.replica.ReportedLogPositions;
import io.systole.coordination.replica.RoundProgress;
import io.systole.coordination.replica.StoreCopy;
import io.systole.coordination.replica.StoreEffect;
import io.systole.coordination.replica.StoreEvent;
import io.systole.coordination.replica.StoreReplica;
import io.systole.coordination.wire.EtcdWire.PutRequest;
import io.systole.coordination.wire.EtcdWire.RequestOp;
import io.systole.coordination.wire.EtcdWire.TxnRequest;
import io.systole.coordination.wire.ReplicaWire.Listing;
import io.systole.coordination.wire.ReplicaWire.Probe;
import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.coordination.wire.ReplicaWire.Round;
import io.systole.coordination.wire.StoreWire.StoreCommand;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The steps of the machines in a {@link StoreWorld}. Each gets only the messages that one action of
 * the specification needs, and whether it takes the step, the machine decides.
 */
record StoreMoves(int size) {

  /** How the nodes outside of a view have gone. */
  enum Absence {
    UNKNOWN,
    LEFT,
    FENCED
  }

  /** A view of the engine, and a round of all its members, who receive each other's hellos. */
  StoreWorld begin(StoreWorld world, List<Integer> members, Absence absence, int listed) {
    int number = world.views() + 1;
    // Other nodes in each view, unless the peer's process alone has left.
    ImmutableSortedSet<NodeName> nodes = names(absence == Absence.LEFT ? List.of(1, 2) : members);
    View view = new View(new ViewId(number, name(1)), nodes, names(members), 1, true);
    Round round =
        Round.newBuilder()
            .setView(view.id().toString())
            .setMark(number)
            .addAllMembers(members.stream().map(member -> name(member).value()).toList())
            .build();
    Listing listing =
        Listing.newBuilder()
            .addAllNodes(IntStream.rangeClosed(1, listed).mapToObj(n -> name(n).value()).toList())
            .setExpected(listed)
            .build();
    List<Integer> fenced =
        IntStream.rangeClosed(1, size)
            .boxed()
            .filter(node -> absence == Absence.FENCED && !members.contains(node))
            .toList();
    StoreWorld next = world;
    for (int node : fenced) {
      next = next.restarted(node, next.disk(node));
    }
    for (int member : members) {
      next = step(next, member, new StoreEvent.NodesListed(listing));
      next = step(next, member, new StoreEvent.ViewChanged(view));
      for (int node : fenced) {
        next = step(next, member, new StoreEvent.PeerFenced(name(node)));
      }
      next = step(next, member, new StoreEvent.RoundBegun(round));
    }
    return next;
  }

  /** The replica with all hellos of its view, and without the step that they may cause. */
  ReplicaState greeted(StoreWorld world, int node) {
    ReplicaState state = world.replica(node);
    RoundProgress round = state.round().orElseThrow();
    RoundProgress all =
        new RoundProgress(
            round.call(),
            round.phase(),
            round.quorum(),
            hellos(world, node),
            round.promised(),
            round.stored(),
            round.uncommitted(),
            round.reading());
    return new ReplicaState(
        state.copy(),
        state.inStep(),
        state.out(),
        state.listing(),
        state.view(),
        Optional.of(all),
        state.carried());
  }

  ReportedLogPositions hellos(StoreWorld world, int node) {
    ReportedLogPositions hellos = ReportedLogPositions.NONE;
    for (StoreWorld.Sent one : world.in(world.viewOf(node), ReplicaMessage.KindCase.HELLO)) {
      hellos = hellos.plus(name(one.by()), one.message().getHello());
    }
    return hellos;
  }

  /** The step in which the node takes the copy of another, up to its first write. */
  Step<ReplicaState, StoreEffect> fetch(StoreWorld world, int node, int from, boolean out) {
    ReplicaState state =
        out
            ? machine(node).step(world.replica(node), new StoreEvent.LeftOut()).state()
            : greeted(world, node);
    Step<ReplicaState, StoreEffect> step =
        machine(node).step(state, new StoreEvent.ImageFetched(world.replica(from).copy()));
    if (step.refusal().isPresent() || out) {
      return step;
    }
    // The machine goes on to its promise, which is an action of its own.
    int saved = Iterables.indexOf(step.effects(), StoreEffect.Save.class::isInstance);
    StoreCopy copy = ((StoreEffect.Save) step.effects().get(saved)).copy();
    ReplicaState old = world.replica(node);
    return Step.to(
        new ReplicaState(
            copy, old.inStep(), old.out(), old.listing(), old.view(), old.round(), old.carried()),
        step.effects().subList(0, saved + 1));
  }

  Optional<StoreWorld> propose(StoreWorld world, int node) {
    long index = world.replica(node).copy().position().getIndex();
    PutRequest.Builder put =
        PutRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8(Long.toString(index)))
            .setValue(ByteString.copyFromUtf8(Integer.toString(world.viewOf(node))));
    StoreCommand command =
        StoreCommand.newBuilder()
            .setTxn(TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestPut(put)))
            .build();
    Step<ReplicaState, StoreEffect> step =
        machine(node)
            .step(confirmed(world, node), new StoreEvent.Requested(ImmutableList.of(command)));
    return Optional.of(world.after(node, step)).filter(next -> changed(world, next, node));
  }

  /** The last index that the node has committed when it has all confirmations. */
  Optional<Long> acknowledged(StoreWorld world, int node) {
    ReplicaState state = confirmed(world, node);
    RoundProgress round = state.round().orElseThrow();
    if (!state.isServing()) {
      return Optional.empty();
    }
    long index =
        round.uncommitted().isEmpty()
            ? state.copy().position().getIndex()
            : round.uncommitted().firstKey() - 1;
    return Optional.of(index).filter(_ -> index >= hellos(world, node).newest().getIndex());
  }

  /** The indexes that a read can get, in any order of the replies. */
  Set<Long> readIndexes(StoreWorld world, int node) {
    Probe probe = Probe.newBuilder().setNumber(1).build();
    Step<ReplicaState, StoreEffect> asked =
        machine(node).step(confirmed(world, node), new StoreEvent.Probed(probe));
    List<StoreEffect> effects = new ArrayList<>(asked.effects());
    List<StoreEvent> replies = new ArrayList<>();
    for (StoreEffect.Send sent : Iterables.filter(asked.effects(), StoreEffect.Send.class)) {
      for (int other = 1; other <= size; other++) {
        StoreEvent event = new StoreEvent.Delivered(name(node), sent.message());
        for (StoreEffect effect : machine(other).step(world.replica(other), event).effects()) {
          replies.add(new StoreEvent.Delivered(name(other), ((StoreEffect.Send) effect).message()));
        }
      }
    }
    for (List<StoreEvent> order : Collections2.permutations(replies)) {
      ReplicaState state = asked.state();
      for (StoreEvent reply : order) {
        Step<ReplicaState, StoreEffect> step = machine(node).step(state, reply);
        state = step.state();
        effects.addAll(step.effects());
      }
    }
    Set<Long> indexes = new TreeSet<>();
    Iterables.filter(effects, StoreEffect.Confirm.class).forEach(one -> indexes.add(one.index()));
    return indexes;
  }

  /** The world in which the messages have changed the node's position, if they do. */
  Optional<StoreWorld> changedBy(StoreWorld world, int node, Iterable<StoreWorld.Sent> messages) {
    return Optional.of(deliver(world, node, messages)).filter(next -> changed(world, next, node));
  }

  StoreWorld step(StoreWorld world, int node, StoreEvent event) {
    return world.after(node, machine(node).step(world.replica(node), event));
  }

  static NodeName name(int node) {
    return new NodeName("n" + node);
  }

  static int number(NodeName node) {
    return Integer.parseInt(node.value().substring(1));
  }

  /** The messages of all views are delivered: the machine has to distinguish them. */
  private ReplicaState confirmed(StoreWorld world, int node) {
    return deliver(world, node, Iterables.filter(world.sent(), one -> one.message().hasStored()))
        .replica(node);
  }

  private StoreWorld deliver(StoreWorld world, int node, Iterable<StoreWorld.Sent> messages) {
    StoreWorld next = world;
    for (StoreWorld.Sent one : messages) {
      next = step(next, node, new StoreEvent.Delivered(name(one.by()), one.message()));
    }
    return next;
  }

  private static boolean changed(StoreWorld before, StoreWorld after, int node) {
    return !after.replica(node).copy().position().equals(before.replica(node).copy().position());
  }

  private StoreReplica machine(int node) {
    return new StoreReplica(name(node), Long.MAX_VALUE);
  }

  private static ImmutableSortedSet<NodeName> names(List<Integer> nodes) {
    return ImmutableSortedSet.copyOf(nodes.stream().map(StoreMoves::name).toList());
  }
}
