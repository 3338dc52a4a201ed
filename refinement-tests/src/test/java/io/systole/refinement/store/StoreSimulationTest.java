package io.systole.refinement.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import com.google.protobuf.ByteString;
import io.systole.coordination.StoreApiForClient;
import io.systole.coordination.replica.LogPositionComparison;
import io.systole.coordination.replica.StoreCopy;
import io.systole.coordination.store.Store;
import io.systole.coordination.store.StoreCommandResult;
import io.systole.coordination.store.StoreException;
import io.systole.coordination.wire.EtcdWire.GrantRequest;
import io.systole.coordination.wire.EtcdWire.LeaseResponse;
import io.systole.coordination.wire.EtcdWire.PutRequest;
import io.systole.coordination.wire.EtcdWire.RangeRequest;
import io.systole.coordination.wire.ReplicaWire.Position;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.testing.seeds.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients of the store under faults. {@code -Dsystole.store.seeds=N} runs more seeds. */
@Tag("slow")
class StoreSimulationTest {
  private static final ByteString KEY = ByteString.copyFromUtf8("key");
  private static final NodeName FIRST = new NodeName("n1");
  private static final NodeName SECOND = new NodeName("n2");

  /**
   * The results that clients have observed. Revisions name the only possible order, so no search is
   * needed.
   */
  private static final class Observations {
    final Map<Long, ByteString> values = new TreeMap<>();
    final List<String> faults = new ArrayList<>();

    /** The terms that have changed the members. */
    final Set<Long> changes = new TreeSet<>();

    long newest;
    long writes;

    void call(StoreApiForClient calls, boolean write) throws StoreException {
      long before = newest;
      ByteString value = ByteString.copyFromUtf8("v" + ++writes);
      var _ =
          write
              ? calls
                  .put(PutRequest.newBuilder().setKey(KEY).setValue(value).build())
                  .thenAccept(done -> saw(done.getHeader().getRevision(), value, before + 1))
              : calls
                  .range(RangeRequest.newBuilder().setKey(KEY).build())
                  .thenAccept(read ->
                      saw(
                          read.getHeader().getRevision(),
                          read.getCount() == 0 ? ByteString.EMPTY : read.getKvs(0).getValue(),
                          before));
    }

    void saved(Position at) {
      if (at.getFormerCount() > 0) {
        changes.add(at.getTerm());
        if (Sets.symmetricDifference(Set.copyOf(at.getFormerList()), Set.copyOf(at.getVotersList()))
                .size()
            != 1) {
          faults.add(at.getFormerList() + " became " + at.getVotersList());
        }
      }
    }

    void saw(long revision, ByteString value, long least) {
      if (revision < least || !values.computeIfAbsent(revision, _ -> value).equals(value)) {
        faults.add(value.toStringUtf8() + " at " + revision + ", after " + least);
      }
      newest = Math.max(newest, revision);
    }
  }

  @ParameterizedTest(name = "members change: {0}")
  @ValueSource(booleans = {false, true})
  void historiesAreLinearizable(boolean changing) throws StoreException {
    int runs = Integer.getInteger("systole.store.seeds", Seeds.count(25, 150));
    long revisions = 0;
    long changes = 0;
    for (int seed = 1; seed <= runs; seed++) {
      Observations seen = run(seed, changing);
      changes += seen.changes.size();
      assertEquals(List.of(), seen.faults, "seed " + seed);
      revisions += seen.values.size();
    }
    assertTrue(revisions > 20L * runs, revisions + " revisions were seen");
    assertTrue(!changing || changes > 2L * runs, changes + " changes of the members were seen");
    System.out.println(
        runs + " histories, " + revisions + " revisions, " + changes + " changes of the members");
  }

  private static Observations run(int seed, boolean changing) throws StoreException {
    Random random = new Random(seed * 7919L);
    SimulatedStores stores =
        changing
            ? SimulatedStores.changing(seed, 1 + seed % 5, seed % 3 == 0)
            : new SimulatedStores(seed, List.of(2, 3, 5).get(seed % 3));
    stores.unreliability = seed % 2 == 0 ? 0 : 30;
    Faults faults = new Faults(stores, random, seed % 4 < 2 ? 0 : 2);
    Observations seen = new Observations();
    stores.saved = seen::saved;
    for (int step = 0; step < 400; step++) {
      NodeName node =
          stores.network.names().asList().get(random.nextInt(stores.network.names().size()));
      SimulatedStores.Replica replica = stores.running.get(node);
      for (int call = random.nextInt(2);
          call < 2 && replica != null && !replica.isPaused();
          call++) {
        seen.call(replica.calls, random.nextBoolean());
      }
      stores.run(Duration.ofMillis(random.nextInt(random.nextBoolean() ? 40 : 600)));
      faults.draw(node);
      if (changing) {
        faults.drawChange(node);
      }
    }
    recover(stores, faults, seen, seed);
    return seen;
  }

  /** All machines return, also the removed ones. They must agree on the keys and the members. */
  private static void recover(SimulatedStores stores, Faults faults, Observations seen, int seed) {
    stores.unreliability = 0;
    stores.list(stores.listed);
    stores.network.names().forEach(stores::boot);
    for (int round = 0; round < 2; round++) {
      stores.cure();
      stores.heal();
      stores.run(Duration.ofSeconds(10));
    }
    if (!stores.replica(FIRST).server.condition().serving()) {
      assertTrue(faults.losses > 0, "consent is needed without a lost journal, seed " + seed);
      assertTrue(answer(stores, stores.replica(FIRST).server.accept()) > seen.newest);
      stores.run(Duration.ofSeconds(5));
    }
    for (SimulatedStores.Replica replica : stores.running.values()) {
      CompletableFuture<StoreCommandResult> read = replica.server.read(false);
      stores.run(Duration.ofMillis(300));
      assertEquals(Future.State.SUCCESS, read.state(), "seed " + seed);
      assertEquals(stores.listed, replica.server.condition().members(), "seed " + seed);
      Store last = read.resultNow().store();
      assertTrue(last.revision() >= seen.newest, "seed " + seed);
      assertEquals(stores.replica(FIRST).server.committed().keys(), last.keys(), "seed " + seed);
      last.history()
          .kept()
          .forEach(
              (revision, change) -> seen.saw(revision, change.getEvents(0).getKv().getValue(), 0));
    }
    if (faults.losses == 0 && seen.changes.isEmpty()) {
      assertNoCopyHasDiverged(stores, seed);
    }
    assertEquals(
        seen.values.size(),
        Set.copyOf(seen.values.values()).size(),
        "a write was done twice, seed " + seed);
  }

  /**
   * A node that was alone may fetch a term of its own that it had not saved. It cannot tell that
   * from a disk that was put back, and so sets its copy aside. The store must have all of that
   * copy. That holds only with fixed members: a node that has missed a change of all of them keeps
   * a copy which may end with unacknowledged writes.
   */
  private static void assertNoCopyHasDiverged(SimulatedStores stores, int seed) {
    var history = stores.replica(FIRST).server.committed().history().kept();
    for (Store aside : stores.setAside.values()) {
      assertEquals(2, stores.listed.size(), "seed " + seed);
      assertEquals(history.headMap(aside.revision(), true), aside.history().kept(), "seed " + seed);
    }
  }

  /** Paused processes and hung disks last several times as long as the other faults. */
  private static final class Faults {
    private final SimulatedStores stores;
    private final Random random;
    private final int maxLosses;
    private final Map<NodeName, StoreCopy> backups = new TreeMap<>();
    int losses;

    Faults(SimulatedStores stores, Random random, int maxLosses) {
      this.stores = stores;
      this.random = random;
      this.maxLosses = maxLosses;
    }

    void draw(NodeName node) {
      switch (random.nextInt(200)) {
        case 0, 1 -> stores.powerOff(node);
        case 2, 3 -> stores.kill(node);
        case 4, 5, 6 -> stores.fence(node, Duration.ofMillis(random.nextInt(8000)));
        case 7, 8, 9 -> stores.cut(node);
        case 10 ->
            Optional.of(node)
                .filter(stores.network::isUp)
                .filter(up -> !stores.network.isPaused(up))
                .ifPresent(stores.network::pause);
        case 11, 12 ->
            Optional.ofNullable(stores.running.get(node)).ifPresent(SimulatedStores.Replica::pause);
        case 13 -> stores.hangDisk(node);
        case 14 -> loseJournal(node);
        case 15, 16, 17 -> backups.put(node, stores.disks.getOrDefault(node, StoreCopy.EMPTY));
        case 18, 19, 20, 21 -> stores.cure();
        case 22, 23, 24, 25, 26, 27, 28, 29, 30, 31, 32, 33 -> stores.heal();
        default -> {}
      }
    }

    /** A list reaches the machines late or never, and a removed node may stay up or return. */
    void drawChange(NodeName node) {
      switch (random.nextInt(100)) {
        case 0, 1, 2, 3 ->
            relist(Sets.symmetricDifference(stores.listed, Set.of(node)).immutableCopy());
        case 4 -> relist(someNodes());
        case 5, 6, 7 -> stores.list(stores.listed);
        case 8 -> stores.boot(node);
        case 9, 10 -> stores.cut(someNodes());
        case 11, 12, 13 -> fenceAbsent(node);
        case 14, 15, 16, 17 -> stores.heal();
        default -> {}
      }
    }

    private void relist(ImmutableSet<NodeName> nodes) {
      if (hasJournal(nodes)) {
        stores.listed = nodes;
        Set<NodeName> first = someNodes();
        Sets.union(first, someNodes()).forEach(machine -> stores.list(machine, nodes));
      }
    }

    /** The fenced nodes return at once, while the network stays parted. */
    private void fenceAbsent(NodeName by) {
      Set<NodeName> near =
          Optional.ofNullable(stores.running.get(by))
              .flatMap(one -> one.server.state().view())
              .map(View::nodes)
              .orElse(stores.network.names());
      Set<NodeName> absent = Sets.difference(stores.listed, near);
      absent.forEach(node -> stores.fence(node, Duration.ofMillis(random.nextInt(500))));
      absent.forEach(stores::boot);
    }

    private ImmutableSet<NodeName> someNodes() {
      return stores.network.names().stream()
          .filter(_ -> random.nextBoolean())
          .collect(ImmutableSet.toImmutableSet());
    }

    /** Listed nodes without any journal begin a new store. */
    private boolean hasJournal(Set<NodeName> nodes) {
      return nodes.stream()
          .anyMatch(
              node -> stores.disks.getOrDefault(node, StoreCopy.EMPTY).position().getTerm() > 0);
    }

    private boolean eachListHasAJournalBeside(NodeName node) {
      return Stream.concat(
              Stream.of(stores.listed),
              stores.network.names().stream()
                  .map(machine ->
                      LogPositionComparison.nodes(stores.listing(machine).getNodesList())))
          .allMatch(nodes -> hasJournal(Sets.difference(nodes, Set.of(node))));
    }

    /** A store that has lost all disks looks new, so only the first loss takes the mark too. */
    private void loseJournal(NodeName node) {
      if (losses < maxLosses) {
        stores.kill(node);
        boolean wholeDisk =
            losses++ == 0 && random.nextBoolean() && eachListHasAJournalBeside(node);
        stores.disks.put(
            node,
            wholeDisk ? StoreCopy.EMPTY : backups.getOrDefault(node, StoreCopy.EMPTY).inDoubt());
      }
    }
  }

  @Test
  void ofTwoNodesOneWritesOnlyAfterFencingTheOther() {
    SimulatedStores stores = settled(2);
    stores.cut(FIRST);
    stores.run(Duration.ofSeconds(15));
    stores
        .running
        .values()
        .forEach(replica -> assertTrue(grant(replica, 60).isCompletedExceptionally()));

    stores.fence(FIRST, Duration.ZERO);
    stores.run(Duration.ofSeconds(1));
    assertEquals(60, answer(stores, grant(stores.replica(SECOND), 60)).getTTL());
  }

  @Test
  void aLeaseEndsWithItsTimeOrWithTheFencingOfItsNode() {
    SimulatedStores stores = settled(3);
    SimulatedStores.Replica survivor = stores.replica(SECOND);
    long fenced = answer(stores, grant(stores.replica(FIRST), 600)).getID();
    long other = answer(stores, grant(survivor, 30)).getID();
    stores.powerOff(FIRST);
    stores.run(Duration.ofSeconds(15));
    assertEquals(Set.of(fenced, other), survivor.server.committed().leases().keySet());

    stores.fence(FIRST, Duration.ZERO);
    stores.run(Duration.ofSeconds(1));
    assertEquals(Set.of(other), survivor.server.committed().leases().keySet());
    stores.run(Duration.ofSeconds(30));
    assertEquals(Set.of(), survivor.server.committed().leases().keySet());
  }

  @Test
  void aLateFencingSparesTheLeasesOfANodeThatIsBack() {
    SimulatedStores stores = settled(3);
    stores.fence(FIRST, Duration.ofSeconds(40));
    stores.run(Duration.ofSeconds(15));
    stores.heal();
    stores.run(Duration.ofSeconds(15));
    long lease = answer(stores, grant(stores.replica(FIRST), 600)).getID();
    stores.run(Duration.ofSeconds(30));
    assertEquals(Set.of(lease), stores.replica(SECOND).server.committed().leases().keySet());
  }

  static SimulatedStores settled(int size) {
    SimulatedStores stores = new SimulatedStores(1, size);
    stores.run(Duration.ofSeconds(15));
    return stores;
  }

  static CompletableFuture<LeaseResponse> grant(SimulatedStores.Replica replica, int seconds) {
    return replica.calls.grant(GrantRequest.newBuilder().setTTL(seconds).build());
  }

  static <T> T answer(SimulatedStores stores, CompletableFuture<T> call) {
    stores.run(Duration.ofSeconds(1));
    assertTrue(call.isDone(), "no answer within a second");
    return call.join();
  }
}
