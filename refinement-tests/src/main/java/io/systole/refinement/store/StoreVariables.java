package io.systole.refinement.store;

import com.google.common.collect.ImmutableMap;
import io.systole.conformance.tla.Tla;
import io.systole.coordination.replica.Copy;
import io.systole.coordination.replica.ReplicaState;
import io.systole.coordination.store.Store;
import io.systole.coordination.wire.ReplicaWire.Position;
import io.systole.refinement.graph.Memo;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Makes the variables of {@code spec/store/Store.tla}. Each different part is made once. */
final class StoreVariables {

  private record StoredCopy(long promised, boolean alone, long term, List<Long> log) {}

  private record Replica(
      StoredCopy copy, boolean inStep, boolean peerOut, int view, String phase) {}

  /** The messages of one view, without their order. */
  private record Round(
      Map<Integer, List<Long>> hellos,
      Map<Integer, Long> stored,
      List<Integer> promised,
      long base,
      List<Long> log) {}

  private final Function<StoredCopy, Tla> copies = Memo.of(StoreVariables::tla);
  private final Function<Replica, Tla> replicas = Memo.of(StoreVariables::tla);
  private final Function<Round, Tla> rounds = Memo.of(StoreVariables::tla);
  private final Function<List<Tla>, Tla> tuples = Memo.of(Tla::tuple);

  ImmutableMap<String, Tla> of(StoreWorld world) {
    List<Tla> running = new ArrayList<>();
    List<Tla> disks = new ArrayList<>();
    List<Tla> views = new ArrayList<>();
    world.replicas().keySet().forEach(node -> running.add(replicas.apply(replica(world, node))));
    world.disks().values().forEach(disk -> disks.add(copies.apply(copy(disk))));
    for (int view = 1, last = world.views(); view <= last; view++) {
      views.add(rounds.apply(round(world, view)));
    }
    return ImmutableMap.of(
        "replica", tuples.apply(running),
        "disk", tuples.apply(disks),
        "views", tuples.apply(views),
        "writes", Tla.of(world.writes()),
        "crashes", Tla.of(world.crashes()));
  }

  private static Replica replica(StoreWorld world, int node) {
    ReplicaState state = world.replica(node);
    return new Replica(
        copy(state.copy()),
        state.inStep(),
        state.peerOut(),
        world.viewOf(node),
        state.round().map(round -> round.phase().name()).orElse("GREETING"));
  }

  private static Round round(StoreWorld world, int view) {
    Map<Integer, List<Long>> hellos = new HashMap<>();
    Map<Integer, Long> stored = new HashMap<>();
    List<Integer> promised = new ArrayList<>();
    long base = -1;
    Store newest = Store.EMPTY;
    for (StoreWorld.Sent one : world.sent()) {
      if (one.view() != view) {
        continue;
      }
      if (one.message().hasHello()) {
        Position at = one.message().getHello();
        hellos.put(one.by(), List.of(at.getPromised(), at.getTerm(), at.getIndex()));
        stored.putIfAbsent(one.by(), -1L);
      } else if (one.message().hasStored()) {
        stored.put(one.by(), one.message().getStored());
      } else if (one.message().hasPromised()) {
        promised.add(one.by());
      } else if (one.message().hasInstall()) {
        base = base < 0 ? one.message().getInstall().getPosition().getIndex() : base;
        newest = one.store();
      } else if (one.message().hasEntry()) {
        newest = one.store();
      }
    }
    return new Round(hellos, stored, promised, base, log(newest));
  }

  private static StoredCopy copy(Copy copy) {
    Position at = copy.position();
    return new StoredCopy(at.getPromised(), at.getAlone(), at.getTerm(), log(copy.store()));
  }

  private static List<Long> log(Store store) {
    List<Long> log = new ArrayList<>();
    for (var revision : store.history().kept().values()) {
      log.add(Long.parseLong(revision.getEvents(0).getKv().getKey().toStringUtf8()));
    }
    return log;
  }

  private static Tla tla(Replica replica) {
    return Tla.record(
        "copy", tla(replica.copy()),
        "inStep", Tla.of(replica.inStep()),
        "peerOut", Tla.of(replica.peerOut()),
        "view", Tla.of(replica.view()),
        "phase", Tla.of(replica.phase()));
  }

  private static Tla tla(Round round) {
    Map<Tla, Tla> hellos = new HashMap<>();
    Map<Tla, Tla> stored = new HashMap<>();
    round.hellos().forEach((node, position) -> hellos.put(Tla.of(node), numbers(position)));
    round.stored().forEach((node, index) -> stored.put(Tla.of(node), Tla.of(index)));
    return Tla.record(
        "hellos", Tla.function(hellos),
        "stored", Tla.function(stored),
        "promised", Tla.set(round.promised().stream().map(Tla::of).toList()),
        "base", Tla.of(round.base()),
        "log", numbers(round.log()));
  }

  private static Tla tla(StoredCopy copy) {
    return Tla.record(
        "promised", Tla.of(copy.promised()),
        "alone", Tla.of(copy.alone()),
        "term", Tla.of(copy.term()),
        "log", numbers(copy.log()));
  }

  private static Tla numbers(List<Long> numbers) {
    return Tla.tuple(numbers.stream().map(Tla::of).toList());
  }
}
