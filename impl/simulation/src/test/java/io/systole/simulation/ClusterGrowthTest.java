package io.systole.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ClusterGrowthTest {

  @Test
  void theMulticastsOfAFailoverOrJoinGrowNoFasterThanTheNodes() {
    // Chance decides how many rounds a join takes, so the cheapest small run is the measure.
    var small =
        LongStream.rangeClosed(1, 4)
            .mapToObj(seed -> new ClusterGrowth(4, seed).measure())
            .toList();
    List<ClusterGrowth.Cost> large = new ClusterGrowth(12).measure();

    // The first start is a join of each node.
    for (int event = 1; event < large.size(); event++) {
      int at = event;
      int few = small.stream().mapToInt(run -> run.get(at).multicasts()).min().orElseThrow();
      int many = large.get(event).multicasts();
      assertTrue(few < many && many < 4 * few, few + ", " + large.get(event));
    }
  }
}
