package io.systole.refinement.store;

import com.google.common.collect.ImmutableList;
import io.systole.coordination.replica.ReplicaState;
import io.systole.coordination.replica.StoreCopy;
import io.systole.coordination.replica.StoreEffect;
import io.systole.coordination.wire.ReplicaWire.Listing;
import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.kernel.Step;
import java.util.List;
import java.util.Objects;
import org.pcollections.TreePMap;

/**
 * One state of {@code spec/store/Store.tla}. Nodes and views are numbered from 1, and the number of
 * a view is the mark of its round.
 *
 * @param unsaved the last record of each node that is not on its disk
 * @param sent all messages, oldest first
 */
record StoreWorld(
    TreePMap<Integer, ReplicaState> replicas,
    TreePMap<Integer, StoreCopy> disks,
    TreePMap<Integer, StoreEffect.Save> unsaved,
    ImmutableList<Sent> sent,
    Faults faults) {
  /** A message, with the copy of its sender at that time. */
  record Sent(int by, ReplicaMessage message, StoreCopy copy) {
    int view() {
      return (int) message.getRound();
    }
  }

  /** The counts of the faults so far. */
  record Faults(int crashes, int losses, int eras) {}

  /** Each view brings its list of nodes. */
  static ReplicaState started(StoreCopy disk) {
    return ReplicaState.of(disk, Listing.getDefaultInstance());
  }

  ReplicaState replica(int node) {
    return Objects.requireNonNull(replicas.get(node));
  }

  StoreCopy disk(int node) {
    return Objects.requireNonNull(disks.get(node));
  }

  int viewOf(int node) {
    return replica(node).round().map(round -> (int) round.call().mark()).orElse(0);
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

  List<Integer> members(int view) {
    return in(view, ReplicaMessage.KindCase.HELLO).stream().map(Sent::by).toList();
  }

  boolean isOpen(int view) {
    return in(view, ReplicaMessage.KindCase.STORED).stream().map(Sent::by).distinct().count()
        == members(view).size();
  }

  StoreWorld counting(int crashes, int losses, int eras) {
    return new StoreWorld(
        replicas,
        disks,
        unsaved,
        sent,
        new Faults(faults.crashes + crashes, faults.losses + losses, faults.eras + eras));
  }

  StoreWorld after(int node, Step<ReplicaState, StoreEffect> step) {
    StoreWorld next =
        new StoreWorld(replicas.plus(node, step.state()), disks, unsaved, sent, faults);
    for (StoreEffect effect : step.effects()) {
      if (effect instanceof StoreEffect.Send send) {
        next = next.sending(node, send.message());
      } else if (effect instanceof StoreEffect.Save save) {
        next = new StoreWorld(next.replicas, disks, unsaved.plus(node, save), next.sent, faults);
      }
    }
    return next;
  }

  StoreWorld flushed(int node) {
    StoreEffect.Save save = Objects.requireNonNull(unsaved.get(node));
    return new StoreWorld(
            replicas, disks.plus(node, save.copy()), unsaved.minus(node), sent, faults)
        .sending(node, save.afterwards());
  }

  StoreWorld restarted(int node, StoreCopy disk) {
    return new StoreWorld(
        replicas.plus(node, started(disk)),
        disks.plus(node, disk),
        unsaved.minus(node),
        sent,
        faults);
  }

  private StoreWorld sending(int node, ReplicaMessage message) {
    return new StoreWorld(
        replicas,
        disks,
        unsaved,
        ImmutableList.<Sent>builder()
            .addAll(sent)
            .add(new Sent(node, message, replica(node).copy()))
            .build(),
        faults);
  }
}
