package io.systole.protocol.operations;

import static io.systole.protocol.operations.SampleOrders.N1;
import static io.systole.protocol.operations.SampleOrders.call;
import static io.systole.protocol.operations.SampleOrders.intent;
import static io.systole.protocol.operations.SampleOrders.limits;
import static io.systole.protocol.operations.SampleOrders.unheard;
import static io.systole.protocol.operations.SampleOrders.withOwnPlaces;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import io.systole.cib.history.LedgerEntry;
import io.systole.kernel.NodeName;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;

/** Each condition for a place, alone. */
class OpenOperationCounterTest {
  private static final OrderAdmissionLimits ONE_PLACE = limits(1, 0, -1);

  @ParameterizedTest
  @CsvSource({
    // places, batch, migrations, the running call, the wanted call, whether it fits
    "1, 0, -1, a start n1,          b start n1,          false",
    "2, 0, -1, a start n1,          b start n1,          true",
    "1, 0, -1, a start n2,          b start n1,          true",
    "1, 0, -1, a start remote,      b start n1,          true",
    "1, 0, -1, a start remote,      b start remote,      false",
    "1, 0, -1, a notify n1,         b stop n1,           false",
    "1, 0, -1, a start n1,          b monitor n1,        true",
    "1, 0, -1, a start n1,          b cancel n1,         true",
    "1, 0, -1, a start n1,          b delete n1,         true",
    "1, 0, -1, a start n1,          b probe n1,          true",
    "1, 0, -1, a start n1,          connection start n1, true",
    "1, 0, -1, a monitor n1,        b start n1,          true",
    "1, 0, -1, a probe n1,          b start n1,          true",
    "1, 0, -1, connection start n1, b start n1,          true",
    "9, 1, -1, a start n2,          b start n1,          false",
    "9, 2, -1, a start n2,          b start n1,          true",
    "9, 1, -1, a probe n2,          b probe n1,          false",
    "9, 1, -1, a monitor n2,        b start n1,          true",
    "9, 1, -1, a start n2,          b monitor n1,        true",
    "9, 1, -1, a start absent,      b start n1,          true",
    "9, 0,  1, a migrate_to n1,     b migrate_from n1,   false",
    "9, 0,  1, a migrate_from n1,   b migrate_to n1,     false",
    "9, 0,  2, a migrate_to n1,     b migrate_to n1,     true",
    "9, 0, -1, a migrate_to n1,     b migrate_to n1,     true",
    "9, 0,  0, a start n1,          b migrate_to n1,     false",
    "9, 0,  1, a start n1,          b migrate_to n1,     true",
    "9, 0,  1, a migrate_to n2,     b migrate_to n1,     true",
    "9, 0,  1, a migrate_to n1,     b start n1,          true"
  })
  void optionsLimitAllButUrgentOrders(ArgumentsAccessor row) {
    OpenOperationCounter occupancy =
        beside(limits(number(row, 0), number(row, 1), number(row, 2)), text(row, 3));
    assertEquals(Boolean.parseBoolean(text(row, 5)), occupancy.hasPlaceFor(plain(text(row, 4))));
    assertTrue(occupancy.hasPlaceFor(urgent(text(row, 4))));
  }

  @Test
  void aNodesOwnLimitCountsItsProbes() {
    OrderAdmissionLimits own = withOwnPlaces(limits(9, 0, -1), 1);
    assertFalse(beside(own, "a probe n1").hasPlaceFor(plain("b start n1")));
    assertFalse(beside(own, "a start n1").hasPlaceFor(plain("b probe n1")));
    assertTrue(beside(own, "a start n2").hasPlaceFor(plain("b start n2")));
  }

  @Test
  void onlyAMemberTakesOrders() {
    assertFalse(beside(ONE_PLACE).hasPlaceFor(urgent("a stop absent")));
    assertTrue(beside(ONE_PLACE).hasPlaceFor(plain("a stop remote")));
  }

  @ParameterizedTest
  @CsvSource({
    "a start n1, false",
    "a promote n1, false",
    "a migrate_to n1, false",
    "a migrate_from n1, false",
    "device start n1, true",
    "a stop n1, true",
    "a demote n1, true",
    "a probe n1, true"
  })
  void nothingIsActivatedWhileAControllerIsMissing(String wanted, boolean fits) {
    assertEquals(fits, beside(unheard(ONE_PLACE)).hasPlaceFor(urgent(wanted)));
  }

  @ParameterizedTest
  @CsvSource({
    "a start n1, a stop n1, true",
    "a start absent, a stop absent, true",
    "a start n1, b stop n1, false",
    "a start remote, a stop n1, false",
    "a start n1, a probe n1, false",
    "a monitor n1, a stop n1, false"
  })
  void anInstanceHasOneOperationWithAnEffect(String running, String wanted, boolean busy) {
    assertEquals(busy, beside(ONE_PLACE, running).isBusy(parse(wanted).call()));
  }

  @ParameterizedTest
  @CsvSource({"DONE", "FAILED", "LOST"})
  void anEndedEntryTakesNothing(LedgerEntry.Stage stage) {
    OpenOperationCounter occupancy =
        new OpenOperationCounter(ONE_PLACE, ImmutableList.of(parse("a start n1").at(stage)));
    assertTrue(occupancy.hasPlaceFor(plain("a stop n1")));
    assertFalse(occupancy.isBusy(call("a", "stop", N1)));
  }

  @ParameterizedTest
  @CsvSource({"a probe n1", "a monitor n1", "connection start n1"})
  void aLaneWithoutAnOptionIsBoundedOnItsNode(String wanted) {
    fill(beside(ONE_PLACE), plain(wanted), OpenOperationCounter.MAX_PER_NODE);
  }

  @Test
  void aLaneIsBoundedInTheClusterEvenForUrgentOrders() {
    OpenOperationCounter occupancy = beside(ONE_PLACE);
    fill(occupancy, urgent("a stop n1"), OpenOperationCounter.MAX_PER_LANE);
    assertFalse(occupancy.hasPlaceFor(plain("a stop n2")));
    assertTrue(occupancy.hasPlaceFor(plain("a monitor n2")));
  }

  private static void fill(OpenOperationCounter occupancy, OrderRequest request, int bound) {
    for (int i = 0; i < bound; i++) {
      assertTrue(occupancy.hasPlaceFor(request));
      occupancy.take(request.intent().call());
    }
    assertFalse(occupancy.hasPlaceFor(request));
  }

  private static OpenOperationCounter beside(OrderAdmissionLimits limits, String... running) {
    return new OpenOperationCounter(
        limits, Stream.of(running).map(OpenOperationCounterTest::parse).toList());
  }

  private static OrderRequest plain(String text) {
    return new OrderRequest(parse(text), false, 0);
  }

  private static OrderRequest urgent(String text) {
    return new OrderRequest(parse(text), true, 0);
  }

  private static LedgerEntry parse(String text) {
    String[] words = text.split(" ", -1);
    return intent(1, call(words[0], words[1], new NodeName(words[2])));
  }

  private static String text(ArgumentsAccessor row, int column) {
    return Objects.requireNonNull(row.getString(column));
  }

  private static int number(ArgumentsAccessor row, int column) {
    return Integer.parseInt(text(row, column));
  }
}
