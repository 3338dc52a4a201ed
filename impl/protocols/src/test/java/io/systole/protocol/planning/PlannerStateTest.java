package io.systole.protocol.planning;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlannerStateTest {
  private static final PlanningPreconditions READY =
      new PlanningPreconditions(true, false, true, true);
  private static final PlannerState IDLE = PlannerState.INITIAL.withStage(PlanStage.IDLE);

  @Test
  void eachConditionAloneEndsTheRest() {
    assertTrue(IDLE.rests(READY));
    assertFalse(IDLE.withStage(PlanStage.ASKED).rests(READY));
    assertFalse(IDLE.withOwed(ImmutableSortedSet.of(attribute("n1", "a"))).rests(READY));
    assertFalse(
        IDLE.withDemand(NeedForNewPlan.NONE.raised(NeedForNewPlan.Level.INCOMPLETE, ""))
            .rests(READY));
    assertFalse(IDLE.rests(new PlanningPreconditions(true, false, false, true)));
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
