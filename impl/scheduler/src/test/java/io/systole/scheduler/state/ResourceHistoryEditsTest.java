package io.systole.scheduler.state;

import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ResourceHistoryEdits.History;
import io.systole.testing.cibs.CibBuilder;
import io.systole.xml.Element;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A refresh on more nodes than one change of the CIB can cover. */
final class ResourceHistoryEditsTest {

  @ParameterizedTest
  @ValueSource(
      strings = {"start=0", "start=0 monitor/10000=7!", "start=1! stop=0", "monitor=5", "stop=1"})
  void theHistoryWhoseProbeCanCauseAStartGoesLast(String entries) {
    String[] names = IntStream.range(100, 220).mapToObj(i -> "n" + i).toArray(String[]::new);
    CibBuilder cib = CibBuilder.nodes(names).resources(primitive("a")).ran("n100", "a", entries);
    for (int i = 1; i < names.length; i++) {
      cib.ran(names[i], "a", i % 2 == 0 ? "monitor=7" : "start=0 stop=0");
    }
    ClusterState cluster = Services.present(cib.build());
    List<History> histories =
        cluster.nodes().stream()
            .map(
                node -> new History(node, ResourceHistoryEdits.histories(cluster, node).getFirst()))
            .toList();

    List<List<Element>> changes = ResourceHistoryEdits.removals(histories);
    assertEquals(List.of(50, 50, 20), changes.stream().map(List::size).toList());
    assertEquals("n100", histories.getFirst().node().name());
    assertEquals(histories.getFirst().removal(), changes.getLast().getLast());
  }
}
