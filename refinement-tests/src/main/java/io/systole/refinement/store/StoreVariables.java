package io.systole.refinement.store;

import com.google.common.base.Preconditions;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Sets;
import io.systole.conformance.tla.Tla;
import io.systole.coordination.replica.LogPositionComparison;
import io.systole.coordination.replica.NextTermVoters;
import io.systole.coordination.replica.ReplicaState;
import io.systole.coordination.replica.ReportedLogPositions;
import io.systole.coordination.replica.StoreCopy;
import io.systole.coordination.wire.EtcdWire.KeyValue;
import io.systole.coordination.wire.ReplicaWire.Hello;
import io.systole.coordination.wire.ReplicaWire.Position;
import io.systole.kernel.NodeName;
import io.systole.refinement.graph.Memo;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Makes the variables of {@code spec/store/Store.tla}. Each different part is made once. */
final class StoreVariables {
  private record StoredCopy(Position position, List<Long> log) {}

  private record Replica(
      StoredCopy copy, boolean inStep, List<String> out, int view, String phase) {}

  private record Greeting(StoredCopy copy, Hello hello) {}

  /** The messages of one view, without their order. */
  private record Round(
      Map<Integer, Greeting> hellos,
      Map<Integer, Long> stored,
      Set<Integer> promised,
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
        "crashes", Tla.of(world.faults().crashes()),
        "losses", Tla.of(world.faults().losses()),
        "eras", Tla.of(world.faults().eras()));
  }

  private static Replica replica(StoreWorld world, int node) {
    ReplicaState state = world.replica(node);
    return new Replica(
        copy(state.copy()),
        state.inStep(),
        LogPositionComparison.names(state.out()),
        world.viewOf(node),
        state.round().map(round -> round.phase().name()).orElse("GREETING"));
  }

  private static Round round(StoreWorld world, int view) {
    Map<Integer, Greeting> hellos = new HashMap<>();
    Map<Integer, Long> stored = new HashMap<>();
    Set<Integer> promised = new TreeSet<>();
    StoreCopy newest = StoreCopy.EMPTY;
    for (StoreWorld.Sent one : world.sent()) {
      if (one.view() != view) {
        continue;
      }
      if (one.message().hasHello()) {
        Hello hello = one.message().getHello();
        hellos.put(
            one.by(),
            new Greeting(copy(new StoreCopy(hello.getPosition(), one.copy().store())), hello));
        stored.putIfAbsent(one.by(), -1L);
        newest =
            LogPositionComparison.isNewer(hello.getPosition(), newest.position())
                ? one.copy()
                : newest;
      } else if (one.message().hasStored()) {
        stored.put(one.by(), one.message().getStored());
      } else if (one.message().hasPromised()) {
        promised.add(one.by());
      } else if (one.message().hasEntry()) {
        newest = one.copy();
      }
    }
    return new Round(hellos, stored, promised, copy(newest).log());
  }

  /** Each command has put its view under a key of its own. */
  private static StoredCopy copy(StoreCopy copy) {
    List<Long> log = new ArrayList<>();
    for (KeyValue pair : copy.store().keys().values()) {
      log.add(Long.parseLong(pair.getValue().toStringUtf8()));
    }
    Preconditions.checkState(log.size() == copy.position().getIndex(), "the index of %s", log);
    return new StoredCopy(copy.position().toBuilder().clearMark().build(), log);
  }

  private static Tla tla(Replica replica) {
    return Tla.record(
        "copy", tla(replica.copy()),
        "inStep", Tla.of(replica.inStep()),
        "out", nodes(replica.out()),
        "view", Tla.of(replica.view()),
        "phase", Tla.of(replica.phase()));
  }

  private static Tla tla(Round round) {
    Map<Tla, Tla> hellos = new HashMap<>();
    Map<Tla, Tla> stored = new HashMap<>();
    ReportedLogPositions all = ReportedLogPositions.NONE;
    for (Map.Entry<Integer, Greeting> one : round.hellos().entrySet()) {
      Hello hello = one.getValue().hello();
      all = all.plus(StoreMoves.name(one.getKey()), hello);
      hellos.put(
          Tla.of(one.getKey()),
          Tla.record(
              "copy",
              tla(one.getValue().copy()),
              "inStep",
              Tla.of(hello.getInStep()),
              "out",
              nodes(hello.getOutList()),
              "listed",
              nodes(hello.getListing().getNodesList())));
    }
    List<Tla> quorums =
        Sets.powerSet(all.nodes()).stream()
            .filter(NextTermVoters.of(all).quorum()::isMetBy)
            .map(quorum -> nodes(LogPositionComparison.names(quorum)))
            .toList();
    round.stored().forEach((node, index) -> stored.put(Tla.of(node), Tla.of(index)));
    return Tla.record(
        "hellos",
        Tla.function(hellos),
        "stored",
        Tla.function(stored),
        "quorums",
        Tla.set(quorums),
        "promised",
        Tla.set(round.promised().stream().map(Tla::of).toList()),
        "log",
        numbers(round.log()));
  }

  private static Tla tla(StoredCopy copy) {
    Position at = copy.position();
    return Tla.record(
        "promised",
        Tla.of(at.getPromised()),
        "alone",
        Tla.of(at.getAlone()),
        "doubtful",
        Tla.of(at.getDoubtful()),
        "voters",
        nodes(at.getVotersList()),
        "former",
        nodes(at.getFormerList()),
        "era",
        Tla.of(at.getEra()),
        "restored",
        Tla.of(at.getRestored()),
        "holder",
        Tla.of(at.getHolder().isEmpty() ? 0 : StoreMoves.number(new NodeName(at.getHolder()))),
        "term",
        Tla.of(at.getTerm()),
        "log",
        numbers(copy.log()));
  }

  private static Tla numbers(List<Long> numbers) {
    return Tla.tuple(numbers.stream().map(Tla::of).toList());
  }

  private static Tla nodes(List<String> names) {
    return Tla.set(
        LogPositionComparison.nodes(names).stream().map(StoreMoves::number).map(Tla::of).toList());
  }
}
