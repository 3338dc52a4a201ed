package io.systole.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.testing.cibs.CibBuilder;
import io.systole.testing.cibs.Resources;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No depth of a configuration uses up the stack. */
@Tag("slow")
class LongChainsTest {
  private static final int LENGTH = 20_000;
  private static final String[] RESOURCES =
      IntStream.range(0, LENGTH).mapToObj(i -> Resources.primitive("r" + i)).toArray(String[]::new);

  @Test
  void aLongGroupStartsOnOneNode() {
    assertEquals(
        LENGTH,
        startsOnFirstNode(CibBuilder.nodes("m", "n").resources(Resources.group("g", RESOURCES))));
  }

  @ParameterizedTest
  @CsvSource({"0, 1, default", "1, 0, default", "0, 1, utilization"})
  void aChainOfColocationsStartsOnOneNode(int dependent, int primary, String strategy) {
    assertEquals(
        LENGTH,
        startsOnFirstNode(chain(dependent, primary).option("placement-strategy", strategy)));
  }

  @Test
  void aChainWhoseHeadCannotStartIsBlockedToItsEnd() {
    CibBuilder cib =
        chain(1, 0)
            .resources(Resources.primitive("off", "target-role=Stopped"))
            .constraints("<rsc_order id='o' first='off' then='r0'/>");
    assertEquals(0, startsOnFirstNode(cib));
  }

  @Test
  void theLastMemberOfALongGroupHasASayInItsPlace() {
    CibBuilder cib =
        CibBuilder.nodes("n", "m")
            .resources(Resources.group("g", RESOURCES))
            .constraints(
                "<rsc_location id='l' rsc='r%s' node='n' score='-INFINITY'/>"
                    .formatted(LENGTH - 1));
    assertEquals(LENGTH, startsOnFirstNode(cib));
  }

  @Test
  void branchesThatMeetAgainAreNotFollowedPathByPath() {
    int length = 100;
    CibBuilder cib = CibBuilder.nodes("m", "n").resources(Arrays.copyOf(RESOURCES, length));
    for (int i = 1; i < length; i++) {
      for (int primary = Math.max(0, i - 2); primary < i; primary++) {
        cib.constraints(
            "<rsc_colocation id='c%s-%s' rsc='r%s' with-rsc='r%s' score='INFINITY'/>"
                .formatted(i, primary, i, primary));
      }
    }
    assertEquals(length, startsOnFirstNode(cib));
  }

  @Test
  void instancesThatNoNodeCanTakeAreNotMade() {
    GraphWords plan =
        CibBuilder.nodes("m", "n")
            .resources(Resources.cloned("c", RESOURCES[0], "clone-max=1000000"))
            .to(Plans::graph);
    assertEquals(List.of("r0:0_start_0 m", "r0:1_start_0 n"), plan.work());
    assertEquals("1000000", plan.attribute("r0:0_start_0 m", "CRM_meta_clone_max"));
  }

  private static CibBuilder chain(int dependent, int primary) {
    return CibBuilder.nodes("m", "n")
        .resources(RESOURCES)
        .constraints(
            IntStream.range(0, LENGTH - 1)
                .mapToObj(i ->
                    "<rsc_colocation id='c%s' rsc='r%s' with-rsc='r%s' score='INFINITY'/>"
                        .formatted(i, i + dependent, i + primary))
                .toArray(String[]::new));
  }

  private static long startsOnFirstNode(CibBuilder cib) {
    return cib.to(Plans::graph).work().stream()
        .filter(action -> action.endsWith("_start_0 m"))
        .count();
  }
}
