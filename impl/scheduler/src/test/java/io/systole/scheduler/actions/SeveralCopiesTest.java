package io.systole.scheduler.actions;

import static io.systole.testing.cibs.CibBuilder.nodes;
import static io.systole.testing.cibs.Constraints.at;
import static io.systole.testing.cibs.Resources.watched;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Lists;
import io.systole.scheduler.GraphWords;
import io.systole.scheduler.Plans;
import io.systole.testing.cibs.CibBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The recovery of a resource that is active on several of three nodes, in all combinations. */
class SeveralCopiesTest {
  private static final List<String> NODES = List.of("m", "n", "o");
  private static final String STOPPED = "monitor=7";
  private static final String HEALTHY = "start=0";
  private static final List<String> STATES = List.of(STOPPED, HEALTHY, "start=0 monitor/10000=1");

  static Stream<Arguments> settings() {
    return Lists.cartesianProduct(
            List.of("stop_start", "stop_unexpected"),
            List.of("false", "true"),
            List.of("nothing", "parameter", "agent"))
        .stream()
        .map(one -> Arguments.of(one.toArray()));
  }

  @ParameterizedTest
  @MethodSource("settings")
  void onePlanLeavesOneCurrentCopy(String policy, String migrates, String changed) {
    for (List<String> states : Lists.cartesianProduct(STATES, STATES, STATES)) {
      if (states.stream().filter(STOPPED::equals).count() > 1) {
        continue;
      }
      for (String chosen : NODES) {
        CibBuilder cib =
            nodes("m", "n", "o")
                .resources(watched("a", "multiple-active=" + policy, "allow-migrate=" + migrates))
                .constraints(at("a", chosen));
        NODES.forEach(node -> cib.ran(node, "a", states.get(NODES.indexOf(node))));
        boolean stays =
            policy.equals("stop_unexpected")
                && changed.equals("nothing")
                && states.get(NODES.indexOf(chosen)).equals(HEALTHY);
        check(change(cib, changed).to(Plans::graph), states, chosen, stays);
      }
    }
  }

  private static CibBuilder change(CibBuilder cib, String changed) {
    return switch (changed) {
      case "parameter" -> cib.parameter("a", "port=2");
      case "agent" -> cib.change("type='", "type='other");
      default -> cib;
    };
  }

  private static void check(GraphWords plan, List<String> states, String chosen, boolean stays) {
    String name = states + " to " + chosen;
    List<String> stops =
        NODES.stream()
            .filter(node -> !states.get(NODES.indexOf(node)).equals(STOPPED))
            .filter(node -> !(stays && node.equals(chosen)))
            .map(node -> "a_stop_0 " + node)
            .toList();
    List<String> starts = stays ? List.of() : List.of("a_start_0 " + chosen);
    List<String> work = new ArrayList<>(plan.work());
    work.removeIf(action -> action.contains("delete") || action.contains("clear_failcount"));
    assertEquals(Stream.concat(starts.stream(), stops.stream()).toList(), work, name);
    starts.forEach(start -> stops.forEach(stop -> assertTrue(plan.waits(start, stop), name)));
  }
}
