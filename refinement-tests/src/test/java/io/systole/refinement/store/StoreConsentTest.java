package io.systole.refinement.store;

import static io.systole.refinement.store.SickReplicaTest.get;
import static io.systole.refinement.store.SickReplicaTest.put;
import static io.systole.refinement.store.StoreSimulationTest.answer;
import static io.systole.refinement.store.StoreSimulationTest.settled;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.systole.coordination.StoreHealth;
import io.systole.coordination.StoreServer;
import io.systole.coordination.replica.StoreCopy;
import io.systole.coordination.store.Store;
import io.systole.coordination.store.StoreException;
import io.systole.kernel.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A copy that may be old serves only after consent. */
class StoreConsentTest {
  private static final NodeName FIRST = new NodeName("n1");
  private static final NodeName SECOND = new NodeName("n2");
  private static final NodeName THIRD = new NodeName("n3");
  private static final Duration A_WHILE = Duration.ofSeconds(15);
  private static final long FAR = 1_000_000_000;

  @Test
  void theSurvivorOfAPowerLossWaitsAndNamesTheCommand() throws StoreException {
    SimulatedStores stores = settled(2);
    long before = answer(stores, put(stores, FIRST, "precious"));
    stores.kill(FIRST);
    stores.powerOff(SECOND);
    stores.run(A_WHILE);
    stores.start(FIRST);
    stores.run(A_WHILE);
    assertWaitsForConsent(stores, FIRST);
    assertEquals(before, stores.replica(FIRST).server.readOwnCopy().resultNow().store().revision());

    assertTrue(answer(stores, stores.replica(FIRST).server.accept()) >= before + FAR);
    assertEquals("precious", answer(stores, get(stores, FIRST)));
    stores.heal();
    stores.run(A_WHILE);
    assertEquals("precious", answer(stores, get(stores, SECOND)));
    assertEquals(Map.of(), stores.setAside, "the peer had nothing else");
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void theOnlyOtherHolderOfAWriteLosesItsJournal(int size) throws StoreException {
    SimulatedStores stores = settled(size);
    long _ = answer(stores, put(stores, FIRST, "old"));
    stop(stores, SECOND);
    long before = answer(stores, put(stores, FIRST, "new"));
    for (NodeName node : Sets.difference(stores.network.names(), Set.of(SECOND))) {
      stores.kill(node);
      stores.disks.remove(node);
    }
    stores.heal();
    stores.run(A_WHILE);
    stores.network.names().forEach(node -> assertWaitsForConsent(stores, node));

    // The empty replica has fetched the best copy, so the consent may be given there.
    assertTrue(answer(stores, stores.replica(FIRST).server.accept()) >= before + FAR);
    assertEquals("old", answer(stores, get(stores, SECOND)));
  }

  @Test
  void anEmptyJournalMakesNoMajority() throws StoreException {
    SimulatedStores stores = settled(3);
    stop(stores, SECOND);
    long before = answer(stores, put(stores, FIRST, "new"));
    stores.kill(FIRST);
    stores.kill(THIRD);
    stores.disks.remove(FIRST);
    stores.start(FIRST);
    stores.start(SECOND);
    stores.run(A_WHILE);
    assertWaitsForConsent(stores, SECOND);
    assertRefused(stores.replica(SECOND).server.accept(), "n3 is up");

    stores.heal();
    stores.run(A_WHILE);
    assertEquals(before + 1, answer(stores, put(stores, FIRST, "next")));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void anEmptyOrOldJournalBesideFullOnesHeals(int size) throws StoreException {
    SimulatedStores stores = settled(size);
    StoreCopy backup = Objects.requireNonNull(stores.disks.get(FIRST));
    for (StoreCopy found : List.of(StoreCopy.EMPTY, backup.inDoubt(), backup)) {
      long before = answer(stores, put(stores, FIRST, "kept"));
      stop(stores, FIRST);
      stores.disks.put(FIRST, found);
      stores.heal();
      stores.run(A_WHILE);
      assertEquals(before + 1, answer(stores, put(stores, FIRST, "next")));
    }
    assertRefused(stores.replica(FIRST).server.accept(), "needs no consent");
  }

  @Test
  void anOldBackupDoesNotGoOnAloneAsItOnceDid() throws StoreException {
    SimulatedStores stores = settled(2);
    stop(stores, SECOND);
    StoreCopy backup = Objects.requireNonNull(stores.disks.get(FIRST));
    assertTrue(backup.position().getAlone());
    long _ = answer(stores, put(stores, FIRST, "new"));
    stores.kill(FIRST);
    stores.disks.put(FIRST, backup.inDoubt());
    stores.heal();
    stores.run(A_WHILE);
    assertWaitsForConsent(stores, FIRST);
  }

  @Test
  void aDivergedCopyThatReturnsIsSetAside() throws StoreException {
    SimulatedStores stores = settled(2);
    stop(stores, FIRST);
    long lost = answer(stores, put(stores, SECOND, "on n2 alone"));
    stores.powerOff(SECOND);
    stores.run(A_WHILE);
    stores.start(FIRST);
    stores.run(A_WHILE);
    long _ = answer(stores, stores.replica(FIRST).server.accept());
    assertTrue(answer(stores, put(stores, FIRST, "accepted")) > lost + FAR / 2);

    stores.heal();
    stores.run(A_WHILE);
    assertEquals("accepted", answer(stores, get(stores, SECOND)));
    assertEquals(Map.of(SECOND, lost), Maps.transformValues(stores.setAside, Store::revision));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 5})
  void aRestoreReplacesTheContentsEverywhere(int size) throws StoreException {
    SimulatedStores stores = settled(size);
    NodeName last = stores.network.names().last();
    long _ = answer(stores, put(stores, FIRST, "saved"));
    Store saved = stores.replica(FIRST).server.committed();
    long before = answer(stores, put(stores, FIRST, "later"));

    assertTrue(answer(stores, stores.replica(last).server.restore(saved)) >= before + FAR);
    assertAllHave(stores, "saved");
    assertEquals(Map.of(), stores.setAside);

    for (NodeName node : stores.network.names()) {
      stores.kill(node);
      stores.disks.put(node, StoreCopy.EMPTY.inDoubt());
    }
    stores.heal();
    stores.run(A_WHILE);
    assertWaitsForConsent(stores, last);
    assertTrue(answer(stores, stores.replica(last).server.restore(saved)) >= before + FAR);
    stores.run(A_WHILE);
    assertAllHave(stores, "saved");
  }

  private static void assertAllHave(SimulatedStores stores, String value) throws StoreException {
    for (NodeName node : stores.network.names()) {
      assertEquals(value, answer(stores, get(stores, node)));
    }
  }

  private static void stop(SimulatedStores stores, NodeName node) {
    stores.kill(node);
    stores.run(A_WHILE);
  }

  private static void assertWaitsForConsent(SimulatedStores stores, NodeName node) {
    StoreServer server = stores.replica(node).server;
    StoreHealth.Waiting waiting = server.condition().waiting().orElseThrow();
    assertEquals(StoreHealth.Reason.NEEDS_CONSENT, waiting.reason());
    assertTrue(waiting.text().contains("systole store accept"), waiting.text());
    assertTrue(server.read(false).isCompletedExceptionally());
  }

  private static void assertRefused(CompletableFuture<Long> consent, String why) {
    String message = String.valueOf(consent.exceptionNow().getMessage());
    assertTrue(message.contains(why), message);
  }
}
