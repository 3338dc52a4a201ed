package io.systole.cluster.jgroups;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cluster.ClusterEngine;
import io.systole.cluster.Recorder;
import io.systole.cluster.group.QuorumPolicy;
import io.systole.kernel.NodeName;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The engine's own timeout is longer than the test may take. */
@Tag("slow")
final class PowerLossReportTest {
  @Test
  void aSilentCoordinatorIsExpelledAndANodeThatAnswersStays() throws Exception {
    try (JGroupsHarness cluster =
        new JGroupsHarness(
            QuorumPolicy.majority(3), List.of("a", "b", "c"), Duration.ofMinutes(10))) {
      var _ = cluster.start("a");
      var _ = cluster.start("b");
      ClusterEngine last = cluster.start("c");
      Recorder views = new Recorder();
      var _ = last.join("test", views);
      cluster.await("all nodes", () -> views.hasNodes("a", "b", "c"));
      cluster.partition(List.of(List.of("a"), List.of("b", "c")));

      last.expel(
          views.lastView().orElseThrow(),
          ImmutableSortedSet.of(new NodeName("a"), new NodeName("b")));

      cluster.await("a view without a", () -> views.hasNodes("b", "c"));
      assertTrue(views.views().stream().allMatch(view -> view.nodes().contains(new NodeName("b"))));
    }
  }
}
