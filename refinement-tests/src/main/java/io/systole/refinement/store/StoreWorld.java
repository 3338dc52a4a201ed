package io.systole.refinement.store;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.conformance.tla.Tla;
import io.systole.coordination.replica.Copy;
import io.systole.coordination.replica.ReplicaState;
import io.systole.coordination.replica.StoreEffect;
import io.systole.coordination.store.Store;
import io.systole.coordination.wire.ReplicaWire.Position;
import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.kernel.Step;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/**
 * One state of {@code spec/store/Store.tla}. Nodes and views are numbered from 1.
 *
 * @param unsaved the last record of each node that is not on its disk
 * @param sent all messages, oldest first
 */
record StoreWorld(
    TreePMap<Integer, ReplicaState> replicas,
    TreePMap<Integer, Copy> disks,
    TreePMap<Integer, StoreEffect.Save> unsaved,
    ImmutableList<Sent> sent,
    int crashes) {
  /** A message, with the store of its sender at that time. */
  record Sent(int by, int view, ReplicaMessage message, Store store) {}

  ReplicaState replica(int node) {
    return Objects.requireNonNull(replicas.get(node));
  }

  int viewOf(int node) {
    return replica(node).round().map(round -> (int) round.view().id().number()).orElse(0);
  }

  int views() {
    return sent.stream().mapToInt(Sent::view).max().orElse(0);
  }

  long writes() {
    return sent.stream().filter(one -> one.message().hasEntry()).count();
  }

  List<Sent> in(int view, ReplicaMessage.KindCase kind) {
    return sent.stream()
        .filter(one -> one.view() == view && one.message().getKindCase() == kind)
        .toList();
  }

  StoreWorld after(int node, Step<ReplicaState, StoreEffect> step) {
    StoreWorld next =
        new StoreWorld(replicas.plus(node, step.state()), disks, unsaved, sent, crashes);
    for (StoreEffect effect : step.effects()) {
      next =
          switch (effect) {
            case StoreEffect.Multicast(ReplicaMessage message) -> next.sending(node, message);
            case StoreEffect.Save save ->
                new StoreWorld(next.replicas, disks, unsaved.plus(node, save), next.sent, crashes);
            case StoreEffect.Commit _ -> next;
          };
    }
    return next;
  }

  StoreWorld flushed(int node) {
    StoreEffect.Save save = Objects.requireNonNull(unsaved.get(node));
    return new StoreWorld(
            replicas, disks.plus(node, save.copy()), unsaved.minus(node), sent, crashes)
        .sending(node, save.afterwards());
  }

  StoreWorld restarted(int node, int counted) {
    return new StoreWorld(
        replicas.plus(node, ReplicaState.of(Objects.requireNonNull(disks.get(node)))),
        disks,
        unsaved.minus(node),
        sent,
        crashes + counted);
  }

  private StoreWorld sending(int node, ReplicaMessage message) {
    return new StoreWorld(
        replicas,
        disks,
        unsaved,
        ImmutableList.<Sent>builder()
            .addAll(sent)
            .add(new Sent(node, viewOf(node), message, replica(node).copy().store()))
            .build(),
        crashes);
  }

  Map<String, Tla> variables() {
    return ImmutableMap.of(
        "replica",
        Tla.tuple(replicas.keySet().stream().map(this::shownReplica).toList()),
        "disk",
        Tla.tuple(disks.values().stream().map(StoreWorld::shown).toList()),
        "views",
        Tla.tuple(IntStream.rangeClosed(1, views()).mapToObj(this::shownView).toList()),
        "writes",
        Tla.of(writes()),
        "crashes",
        Tla.of(crashes));
  }

  private Tla shownReplica(int node) {
    ReplicaState state = replica(node);
    return Tla.record(
        "copy",
        shown(state.copy()),
        "inStep",
        Tla.of(state.inStep()),
        "peerOut",
        Tla.of(state.peerOut()),
        "view",
        Tla.of(viewOf(node)),
        "phase",
        Tla.of(state.round().map(round -> round.phase().name()).orElse("GREETING")));
  }

  private Tla shownView(int view) {
    Map<Tla, Tla> hellos = new HashMap<>();
    Map<Tla, Tla> stored = new HashMap<>();
    for (Sent hello : in(view, ReplicaMessage.KindCase.HELLO)) {
      Position at = hello.message().getHello();
      hellos.put(
          Tla.of(hello.by()),
          Tla.tuple(Tla.of(at.getPromised()), Tla.of(at.getTerm()), Tla.of(at.getIndex())));
      stored.put(Tla.of(hello.by()), Tla.of(-1));
    }
    in(view, ReplicaMessage.KindCase.STORED)
        .forEach(one -> stored.put(Tla.of(one.by()), Tla.of(one.message().getStored())));
    List<Sent> installed = in(view, ReplicaMessage.KindCase.INSTALL);
    Store newest =
        Stream.concat(installed.stream(), in(view, ReplicaMessage.KindCase.ENTRY).stream())
            .map(Sent::store)
            .reduce(Store.EMPTY, (_, later) -> later);
    return Tla.record(
        "hellos",
        Tla.function(hellos),
        "stored",
        Tla.function(stored),
        "promised",
        Tla.set(
            in(view, ReplicaMessage.KindCase.PROMISED).stream()
                .map(one -> Tla.of(one.by()))
                .toList()),
        "base",
        Tla.of(
            installed.isEmpty()
                ? -1
                : installed.getFirst().message().getInstall().getPosition().getIndex()),
        "log",
        log(newest));
  }

  private static Tla shown(Copy copy) {
    Position at = copy.position();
    return Tla.record(
        "promised",
        Tla.of(at.getPromised()),
        "alone",
        Tla.of(at.getAlone()),
        "term",
        Tla.of(at.getTerm()),
        "log",
        log(copy.store()));
  }

  private static Tla log(Store store) {
    return Tla.tuple(
        store.history().kept().values().stream()
            .map(revision ->
                Tla.of(Long.parseLong(revision.getEvents(0).getKv().getKey().toStringUtf8())))
            .toList());
  }
}
