package io.systole.admin.actions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.admin.SimulatedCluster;
import io.systole.admin.change.Action;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.ResourceHistoryEdits;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A refresh forgets the histories that it names, and its preview promises no start. */
final class RefreshTest {

  @ParameterizedTest
  @CsvSource({"a, n1, 'n1 c, n2 a, n2 b, n2 c'", "b, , 'n1 c, n2 c'", ", , ''"})
  void onlyTheNamedHistoriesGo(@Nullable String resource, @Nullable String node, String left)
      throws Exception {
    SimulatedCluster cluster =
        SimulatedCluster.running("<group id='g'><p id='a'/><p id='b'/></group><p id='c'/>");
    Element before = cluster.root();
    Action<ResourceFailureCleanup.Cleaned> refresh =
        ResourceFailureCleanup.refresh(Optional.ofNullable(resource), Optional.ofNullable(node));
    assertEquals(List.of(), cluster.preview(refresh).plan().caused());
    assertEquals(before, cluster.root());

    cluster.apply(refresh);
    ClusterState after = cluster.state();
    assertEquals(
        left,
        after.nodes().stream()
            .flatMap(one ->
                ResourceHistoryEdits.histories(after, one).stream()
                    .map(history -> one.name() + " " + history.id()))
            .sorted()
            .collect(Collectors.joining(", ")));
    assertEquals(before.child("configuration"), cluster.root().child("configuration"));
  }
}
