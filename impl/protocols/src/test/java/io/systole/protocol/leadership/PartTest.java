package io.systole.protocol.leadership;

import static io.systole.protocol.controller.TestCluster.node;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.lineage.Basis;
import io.systole.cib.lineage.Survivors;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each condition of each basis, alone. The part is n1 and n2. */
class PartTest {

  @ParameterizedTest
  @CsvSource({
    "RUNS_RESOURCES HALF_OF_THE_VOTES IN_STEP FENCED ALL_DOWN, FENCING",
    "RUNS_RESOURCES MINORITY IN_STEP ALL_DOWN, TAKEOVER",
    "RUNS_RESOURCES LOWERED_QUORUM ALL_DOWN, TAKEOVER",
    "CONFIRMED ALL_DOWN, TAKEOVER",
    "RUNS_RESOURCES NEEDS_NO_FENCING, UNFENCED"
  })
  void theseFactsAreEnoughAndEachIsNeeded(String facts, Basis basis) {
    List<String> all = Splitter.on(' ').splitToList(facts);
    assertEquals(Optional.of(basis), part(all, Optional.empty()).basis());
    for (String dropped : all) {
      List<String> rest = all.stream().filter(fact -> !fact.equals(dropped)).toList();
      assertEquals(Optional.empty(), part(rest, Optional.empty()).basis(), dropped);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "RUNS_RESOURCES, 12, FENCING, FENCING",
    "RUNS_RESOURCES, 1, TAKEOVER, TAKEOVER",
    "RUNS_RESOURCES, 12, UNFENCED, none",
    "RUNS_RESOURCES, 13, FENCING, none",
    "ALL_DOWN, 12, FENCING, none",
    "RUNS_RESOURCES MINORITY ALL_DOWN, 123, FENCING, TAKEOVER",
    "RUNS_RESOURCES MINORITY ALL_DOWN, 123, UNFENCED, none",
    "RUNS_RESOURCES MINORITY ALL_DOWN, 134, TAKEOVER, none",
    "RUNS_RESOURCES CONFIRMED ALL_DOWN, 12, FENCING, TAKEOVER",
    "RUNS_RESOURCES NEEDS_NO_FENCING, 12, FENCING, FENCING"
  })
  void theStoredTermCountsAfterAReboot(String facts, String nodes, Basis last, String expected) {
    Survivors stored =
        new Survivors(
            ImmutableSortedSet.copyOf(nodes.chars().mapToObj(digit -> node(digit - '0')).toList()),
            last);
    Part part = part(Splitter.on(' ').splitToList(facts), Optional.of(stored));

    assertEquals(expected, part.basis().map(Basis::name).orElse("none"));
  }

  @ParameterizedTest
  @CsvSource({
    "RUNS_RESOURCES HALF_OF_THE_VOTES IN_STEP, true",
    "RUNS_RESOURCES HALF_OF_THE_VOTES, false",
    "RUNS_RESOURCES HALF_OF_THE_VOTES IN_STEP ALL_DOWN, false",
    "CONFIRMED, false"
  })
  void aFencingIsAwaitedOnlyIfItComesAndHelps(String facts, boolean awaited) {
    assertEquals(
        awaited, part(Splitter.on(' ').splitToList(facts), Optional.empty()).awaitsFencing());
  }

  private static Part part(List<String> facts, Optional<Survivors> last) {
    return Part.of(
        ImmutableSortedSet.of(node(1), node(2)), last, fact -> facts.contains(fact.name()));
  }
}
