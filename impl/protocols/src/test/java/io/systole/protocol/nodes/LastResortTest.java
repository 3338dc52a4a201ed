package io.systole.protocol.nodes;

import static io.systole.protocol.controller.TestCluster.node;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.options.OptionValues;
import io.systole.kernel.NodeName;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LastResortTest {

  private static final ImmutableSortedSet<NodeName> FOUR =
      ImmutableSortedSet.of(node(1), node(2), node(3), node(4));

  @ParameterizedTest
  @CsvSource({
    "2, true, priority-fencing-delay, 15s, ''",
    "2, true, stonith-enabled, false, fencing is disabled",
    "2, true, maintenance-mode, true, the cluster is in maintenance mode",
    "2, false, maintenance-mode, false, this part of the cluster has no quorum",
    "1, true, maintenance-mode, false, 'most members are silent, so this node may be at fault'"
  })
  void eachObjectionAlone(
      int voters, boolean quorate, String option, String value, String objection) {
    LastResort rule =
        new LastResort(
            FOUR,
            FOUR.headSet(node(voters + 1)),
            quorate,
            FencingPolicy.of(OptionValues.of(Map.of(option, value))));

    assertEquals(objection, rule.objection().orElse(""));
  }

  @Test
  void theLastDcActsUnlessItIsSilent() {
    LastResort rule =
        new LastResort(FOUR, FOUR.tailSet(node(2)), true, FencingPolicy.of(OptionValues.NONE));

    assertEquals(node(3), rule.requester(node(3)));
    assertEquals(node(2), rule.requester(node(1)));
    assertEquals(Set.of(node(1)), rule.silent());
  }
}
