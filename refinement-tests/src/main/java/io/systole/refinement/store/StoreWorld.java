package io.systole.refinement.store;

import com.google.common.collect.ImmutableList;
import io.systole.coordination.replica.Copy;
import io.systole.coordination.replica.ReplicaState;
import io.systole.coordination.replica.StoreEffect;
import io.systole.coordination.store.Store;
import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.kernel.Step;
import java.util.List;
import java.util.Objects;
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
}
