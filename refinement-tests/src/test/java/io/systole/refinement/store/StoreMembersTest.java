package io.systole.refinement.store;

import static io.systole.refinement.store.SickReplicaTest.get;
import static io.systole.refinement.store.SickReplicaTest.put;
import static io.systole.refinement.store.StoreSimulationTest.answer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.coordination.StoreHealth;
import io.systole.coordination.store.StoreException;
import io.systole.kernel.NodeName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Nodes come and go. The engine gives quorum to every part. A text such as "13" names n1 and n3.
 */
class StoreMembersTest {

  private static final Duration A_WHILE = Duration.ofSeconds(8);

  private SimulatedStores stores = new SimulatedStores(1, 1);

  @Test
  void aNodeThatHasGotAPeerNoLongerWritesAlone() throws StoreException {
    begin(1, false);
    list("12");
    stores.cut(nodes("1"));
    assertWaits(1, "when it is fenced");
    fence("1");
    assertServes(2, "12");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void twoNodesThatWereThreeFailOver(boolean dead) throws StoreException {
    begin(3, false);
    if (dead) {
      stores.powerOff(node(3));
    }
    list("12");
    stores.powerOff(node(3));
    fence("2");
    assertServes(1, "12");
  }

  @ParameterizedTest
  @CsvSource({"1, 12345", "5, 3", "3, 345"})
  void severalNodesChangeAtOnceAndNoWriteFails(int size, String listed) throws StoreException {
    begin(size, false);
    NodeName staying = nodes(listed).first();
    stores.list(nodes(listed));
    stores.heal();
    List<CompletableFuture<Long>> writes = new ArrayList<>();
    for (int i = 0; i < 80; i++) {
      writes.add(put(stores, staying, "kept"));
      stores.run(Duration.ofMillis(100));
    }
    assertServes(StoreMoves.number(staying), listed);
    writes.forEach(write -> assertEquals(Future.State.SUCCESS, write.state()));
  }

  @Test
  void aNodeThatNeverStartsIsNoMember() throws StoreException {
    begin(2, false);
    stores.list(nodes("123"));
    stores.run(A_WHILE);
    fence("1");
    assertServes(2, "12");
  }

  @ParameterizedTest
  @CsvSource({"1, 123", "2, 12345", "3, 12"})
  void theListChangesWhileAllNodesAreOff(int size, String listed) throws StoreException {
    begin(size, false);
    nodes("12345").forEach(stores::powerOff);
    list(listed);
    assertServes(2, listed);
  }

  @Test
  void aRemovedNodeCannotServeItsOldCopyAndMayBeAddedAgain() throws StoreException {
    begin(3, false);
    stores.powerOff(node(3));
    list("12");
    stores.list(node(3), nodes("3"));
    stores.cut(nodes("3"));
    stores.boot(node(3));
    assertWaits(3, "may be old");
    stores.list(node(3), nodes("123"));
    stores.heal();
    assertServes(3, "12");
    list("123");
    assertServes(3, "123");
  }

  @Test
  void halfOfFourGoesOnAfterItsLastFencingAndAfterItsRestart() throws StoreException {
    begin(4, false);
    stores.cut(nodes("12"));
    assertWaits(3, "are fenced: n1, n2");
    fence("1");
    assertWaits(3, "are fenced");
    fence("2");
    assertServes(3, "234");
    nodes("34").forEach(stores::powerOff);
    nodes("1234").forEach(stores::boot);
    assertWaits(1, "may be old");
    assertServes(4, "234");
    stores.heal();
    assertServes(1, "1234");
  }

  @Test
  void theFencingOfANodeThatNeverJoinedCounts() throws StoreException {
    begin(4, false);
    nodes("1234").forEach(stores::powerOff);
    nodes("123").forEach(stores::boot);
    stores.run(A_WHILE);
    fence("34");
    assertServes(1, "124");
  }

  @Test
  void theLastNodeStandsIfTheOthersAreFencedInTurn() throws StoreException {
    begin(5, true);
    List.of("12", "3", "4").forEach(this::fence);
    assertServes(5, "45");
    stores.cut(nodes("5"));
    nodes("1234").forEach(stores::boot);
    assertWaits(1, "may be old");
    stores.heal();
    assertServes(1, "12345");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "1234"})
  void lessThanHalfNeedsConsentAndTakesTheOthersBack(String listed) throws StoreException {
    begin(1, true);
    list("1234");
    fence("234");
    stores.list(nodes(listed));
    assertWaits(1, "may be old");
    long _ = answer(stores, stores.replica(node(1)).server.accept());
    list(listed);
    assertServes(1, listed);
    list("1234");
    fence("1");
    assertServes(4, "234");
  }

  private void begin(int size, boolean shrinks) throws StoreException {
    stores = SimulatedStores.changing(1, size, shrinks);
    long _ = answer(stores, put(stores, node(1), "kept"));
  }

  private void list(String digits) {
    stores.list(nodes(digits));
    stores.heal();
    stores.run(A_WHILE);
  }

  private void fence(String digits) {
    nodes(digits).forEach(node -> stores.fence(node, Duration.ofSeconds(3)));
    stores.run(A_WHILE);
  }

  private void assertServes(int node, String members) throws StoreException {
    stores.run(A_WHILE);
    assertEquals(Optional.empty(), condition(node).waiting());
    assertEquals(nodes(members), condition(node).members());
    assertFalse(condition(node).changing());
    assertEquals("kept", answer(stores, get(stores, node(node))));
    long _ = answer(stores, put(stores, node(node), "kept"));
  }

  private void assertWaits(int node, String why) throws StoreException {
    stores.run(A_WHILE);
    String text = condition(node).waiting().orElseThrow().text();
    assertTrue(text.contains(why) && text.contains("systole store accept"), text);
    assertTrue(put(stores, node(node), "refused").isCompletedExceptionally());
  }

  private StoreHealth condition(int node) {
    return stores.replica(node(node)).server.condition();
  }

  private static NodeName node(int number) {
    return StoreMoves.name(number);
  }

  private static ImmutableSortedSet<NodeName> nodes(String digits) {
    return ImmutableSortedSet.copyOf(digits.chars().mapToObj(digit -> node(digit - '0')).toList());
  }
}
