package io.systole.protocol.planning;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlannerStateTest {
  private static final Readiness READY = new Readiness(true, false, true, true);
  private static final PlannerState IDLE = PlannerState.INITIAL.withStage(PlanStage.IDLE);

  @Test
  void eachConditionAloneEndsTheRest() {
    assertTrue(IDLE.rests(READY));
    assertFalse(IDLE.withStage(PlanStage.ASKED).rests(READY));
    assertFalse(IDLE.withOwed(ImmutableSortedSet.of(attribute("n1", "a"))).rests(READY));
    assertFalse(
        IDLE.withDemand(PlanDemand.NONE.raised(PlanDemand.Level.INCOMPLETE, "")).rests(READY));
    assertFalse(IDLE.rests(new Readiness(true, false, false, true)));
  }

  @Test
  void attributesDifferByNodeAndByName() {
    List<NodeAttribute> sorted =
        List.of(attribute("n1", "a"), attribute("n1", "b"), attribute("n2", "a"));

    assertEquals(sorted, ImmutableSortedSet.copyOf(sorted.reversed()).asList());
  }

  private static NodeAttribute attribute(String node, String name) {
    return new NodeAttribute(new NodeName(node), name);
  }
}
