package io.systole.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.conformance.tla.Tla;
import java.util.List;
import org.junit.jupiter.api.Test;

class LargeNumberReplacerTest {
  @Test
  void largeNumbersKeepTheirOrderAndEqualityAcrossValuesAndSmallOnesStay() {
    assertEquals(
        List.of(
            Tla.parse("[a |-> 1073741826, b |-> {1073741823, 1073741824}]"),
            Tla.parse("(1073741825 :> <<1073741826, -5>>)")),
        LargeNumberReplacer.ranked(
            Tla.parse("[a |-> 9000000000000, b |-> {1073741823, 5000000000}]"),
            Tla.parse("(7000000000 :> <<9000000000000, -5>>)")));
  }
}
