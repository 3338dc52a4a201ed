package io.systole.refinement.store;

import static io.systole.refinement.graph.Composition.arguments;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import com.google.protobuf.ByteString;
import io.systole.conformance.tla.Tla;
import io.systole.coordination.replica.Copy;
import io.systole.coordination.replica.ReplicaState;
import io.systole.coordination.replica.StoreEvent;
import io.systole.coordination.replica.StoreReplica;
import io.systole.coordination.replica.ViewRound;
import io.systole.coordination.wire.EtcdWire.PutRequest;
import io.systole.coordination.wire.EtcdWire.RequestOp;
import io.systole.coordination.wire.EtcdWire.TxnRequest;
import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.coordination.wire.StoreWire.StoreCommand;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import io.systole.refinement.graph.Bounds;
import io.systole.refinement.graph.Composition;
import io.systole.refinement.graph.Composition.Moves;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.pcollections.TreePMap;

/**
 * {@code spec/store/Store.tla}, made of {@link StoreReplica}. Whether a step is possible, the
 * machine decides.
 */
public final class StoreComposition implements Composition<ImmutableList<Tla>> {
  private final Bounds bounds;
  private final int size;

  private final StoreVariables variables = new StoreVariables();

  /** One world for all that differ only in the order of their messages, by its variables. */
  private final Map<ImmutableList<Tla>, StoreWorld> worlds = new HashMap<>();

  public StoreComposition(Bounds bounds) {
    this.bounds = bounds;
    this.size = bounds.number("Size");
  }

  @Override
  public ImmutableList<Tla> initial() {
    return known(
        new StoreWorld(
            TreePMap.from(Maps.toMap(without(0), _ -> ReplicaState.of(Copy.EMPTY))),
            TreePMap.from(Maps.toMap(without(0), _ -> Copy.EMPTY)),
            TreePMap.empty(),
            ImmutableList.of(),
            0));
  }

  @Override
  public Map<String, Tla> variables(ImmutableList<Tla> world) {
    return variables.of(Objects.requireNonNull(worlds.get(world)));
  }

  @Override
  public void moves(ImmutableList<Tla> from, Moves<ImmutableList<Tla>> moves) {
    StoreWorld world = Objects.requireNonNull(worlds.get(from));
    for (int out = 0; out <= size && world.views() < bounds.number("Views"); out++) {
      if (size == 3 ? out == 3 - world.views() : (world.views() > 0 || out == 0)) {
        moves.may(
            "BeginView",
            arguments("out", Tla.of(out)),
            known(begin(world, without(out), without(out))));
      }
    }
    for (int node : without(0)) {
      if (world.viewOf(node) > 0) {
        BiConsumer<String, StoreWorld> may =
            (action, next) -> moves.may(action, arguments("n", Tla.of(node)), known(next));
        ofReplica(world, node, may);
        ofFaults(world, node, may);
        acknowledged(world, node)
            .ifPresent(index ->
                moves.may(
                    "Acknowledge", arguments("n", Tla.of(node), "index", Tla.of(index)), from));
      }
    }
  }

  private void ofReplica(StoreWorld world, int node, BiConsumer<String, StoreWorld> may) {
    int view = world.viewOf(node);
    Predicate<StoreWorld> changed =
        next -> !next.replica(node).copy().position().equals(world.replica(node).copy().position());
    Optional.of(deliver(world, node, world.in(view, ReplicaMessage.KindCase.HELLO)))
        .filter(changed)
        .ifPresent(next -> may.accept("Promise", next.flushed(node)));
    List<StoreWorld.Sent> installed = world.in(view, ReplicaMessage.KindCase.INSTALL);
    StoreWorld promised = deliver(world, node, world.in(view, ReplicaMessage.KindCase.PROMISED));
    if (installed.isEmpty() && promised.sent().size() > world.sent().size()) {
      may.accept("Install", promised);
    }
    Optional.of(deliver(world, node, installed))
        .filter(changed)
        .ifPresent(next -> may.accept("Adopt", next));
    for (StoreWorld.Sent entry : world.in(view, ReplicaMessage.KindCase.ENTRY)) {
      Optional.of(deliver(world, node, List.of(entry)))
          .filter(changed)
          .ifPresent(next -> may.accept("Accept", next));
    }
    if (world.writes() < bounds.number("Writes")) {
      PutRequest.Builder put =
          PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(Integer.toString(view)));
      StoreCommand command =
          StoreCommand.newBuilder()
              .setTxn(TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestPut(put)))
              .build();
      Optional.of(step(world, node, new StoreEvent.Requested(ImmutableList.of(command))))
          .filter(changed)
          .ifPresent(next -> may.accept("Propose", next));
    }
    if (world.replica(node).isServing() && world.unsaved().containsKey(node)) {
      may.accept("Flush", world.flushed(node));
    }
  }

  private void ofFaults(StoreWorld world, int node, BiConsumer<String, StoreWorld> may) {
    ViewRound round = world.replica(node).round().orElseThrow();
    boolean alone = round.view().members().size() == 1;
    if (world.crashes() < bounds.number("Crashes")) {
      may.accept("Crash", world.restarted(node, 1));
    }
    if (size == 2
        && !alone
        && world.viewOf(3 - node) == 0
        && world.views() < bounds.number("Views")) {
      may.accept("PeerLeaves", begin(world, without(0), List.of(node)));
    }
    if (alone && round.phase() == ViewRound.Phase.GREETING && !world.replica(node).peerOut()) {
      may.accept("Fence", step(world.restarted(3 - node, 0), node, new StoreEvent.PeerFenced()));
    }
  }

  /** The messages of all views are delivered: the machine has to distinguish them. */
  private Optional<Long> acknowledged(StoreWorld world, int node) {
    StoreWorld after =
        deliver(
            world, node, world.sent().stream().filter(one -> one.message().hasStored()).toList());
    Set<Long> open = after.replica(node).round().orElseThrow().uncommitted().keySet();
    return world.replica(node).round().orElseThrow().uncommitted().keySet().stream()
        .filter(index -> !open.contains(index))
        .max(Comparator.naturalOrder());
  }

  private StoreWorld begin(StoreWorld world, List<Integer> nodes, List<Integer> members) {
    View view =
        new View(new ViewId(world.views() + 1, name(1)), names(nodes), names(members), 1, true);
    StoreWorld next = world;
    for (int member : members) {
      next = step(next, member, new StoreEvent.ViewChanged(view));
    }
    return next;
  }

  private StoreWorld deliver(StoreWorld world, int node, List<StoreWorld.Sent> messages) {
    StoreWorld next = world;
    for (StoreWorld.Sent one : messages) {
      next = step(next, node, new StoreEvent.Delivered(name(one.by()), one.message()));
    }
    return next;
  }

  private StoreWorld step(StoreWorld world, int node, StoreEvent event) {
    return world.after(
        node, new StoreReplica(name(node), size, Long.MAX_VALUE).step(world.replica(node), event));
  }

  private ImmutableList<Tla> known(StoreWorld world) {
    ImmutableList<Tla> values = variables.of(world).values().asList();
    worlds.putIfAbsent(values, world);
    return values;
  }

  private List<Integer> without(int out) {
    return IntStream.rangeClosed(1, size).filter(node -> node != out).boxed().toList();
  }

  private static ImmutableSortedSet<NodeName> names(List<Integer> nodes) {
    return ImmutableSortedSet.copyOf(nodes.stream().map(StoreComposition::name).toList());
  }

  private static NodeName name(int node) {
    return new NodeName("n" + node);
  }
}
