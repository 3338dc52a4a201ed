package io.systole.scheduler.actions;

import static io.systole.testing.cibs.CibBuilder.nodes;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.group;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.scheduler.Plans;
import io.systole.scheduler.preferences.OrderingRelation;
import io.systole.scheduler.state.Resource;
import io.systole.testing.cibs.CibBuilder;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An ordered group reaches its members by their chain; any other has to reach each by itself. */
class GroupOrderingsTest {

  private static CibBuilder promotableGroup(boolean ordered) {
    return nodes("n")
        .resources(cloned("c", group("g", primitive("a"), primitive("b")), "promotable=true"))
        .set("g", "ordered=" + ordered);
  }

  /** The members whose task follows the same task of the group in that way. */
  private static List<String> following(CibBuilder cib, String task, OrderingRelation relation) {
    return cib.to(Plans::explained).ordered().actions().orderings().stream()
        .filter(ordering -> Ordering.has(ordering.flags(), relation))
        .filter(ordering ->
            ordering.first().operation().equals(task) && ordering.then().operation().equals(task))
        .filter(ordering -> name(ordering.first()).equals("g"))
        .map(ordering -> name(ordering.then()))
        .toList();
  }

  private static String name(Ordering.End end) {
    Resource resource = end.resource();
    return resource == null ? "" : resource.configId();
  }

  @ParameterizedTest
  @CsvSource({"start, false, a b", "promote, false, a b", "start, true, ''", "promote, true, ''"})
  void anImpossibleStepOfTheGroupBlocksMembersThatAreNotChained(
      String task, boolean ordered, String members) {
    List<String> blocked =
        following(promotableGroup(ordered), task, OrderingRelation.UNRUNNABLE_FIRST_BLOCKS);

    assertEquals(members, String.join(" ", blocked));
  }

  @ParameterizedTest
  @CsvSource({"stop, true, a", "demote, true, a", "stop, false, ''"})
  void theWayDownIsOrderedBeforeTheHeadOfTheChain(String task, boolean ordered, String members) {
    List<String> later = following(promotableGroup(ordered), task, OrderingRelation.ORDERED);

    assertEquals(members, String.join(" ", later));
  }
}
