package io.systole.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterGrowthTest {

  @Test
  void theMulticastsOfAFailoverOrJoinGrowNoFasterThanTheNodes() {
    List<ClusterGrowth.Cost> small = new ClusterGrowth(4).measure();
    List<ClusterGrowth.Cost> large = new ClusterGrowth(12).measure();

    // The first start is a join of each node.
    for (int event = 1; event < small.size(); event++) {
      int few = small.get(event).multicasts();
      int many = large.get(event).multicasts();
      assertTrue(few < many && many < 4 * few, small.get(event) + ", " + large.get(event));
    }
  }
}
