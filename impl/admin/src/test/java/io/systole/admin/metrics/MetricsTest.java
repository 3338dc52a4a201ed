package io.systole.admin.metrics;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.admin.Caller;
import io.systole.admin.access.Session;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.testing.LoneNode;
import io.systole.testing.cibs.SampleCluster;
import io.systole.xml.XmlException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MetricsTest {
  private final SampleCollector out = new SampleCollector();

  @Test
  void aFailoverIsCountedByPhases() throws Exception {
    ServiceAvailability availability = new ServiceAvailability();
    availability.observe(state(""), 0);
    availability.observe(state(SampleCluster.A_IS_LOST), 100);
    availability.observe(state("start -> stop"), 103);
    availability.observe(state(""), 108);
    availability.blind(110);
    availability.write(out, 500);
    assertHas("systole_resource_running_seconds_total{resource=\"web\"} 102");
    assertHas("systole_resource_down_seconds_total{resource=\"web\"} 8");
    assertHas("systole_failover_seconds{phase=\"fenced\"} 3");
    assertHas("systole_failover_seconds{phase=\"recovered\"} 5");
  }

  @Test
  void labelsAreEscapedAndHaveNoSecrets() throws Exception {
    new CibMetrics(
            state(
                "transient note=a\"b & transient password=swordfish & location" + " ban=-INFINITY"),
            out)
        .write();
    assertHas("_node_attributes{name=\"note\",node=\"a\",value=\"a\\\"b\"} 1");
    assertHas("_nodes{node=\"b\",status=\"dc\",type=\"member\"} 1");
    assertHas("resource=\"web\",role=\"\"} -Inf");
    assertFalse(out.metrics().text().contains("swordfish"));
  }

  @Test
  void aDaemonThatDoesNotAnswerIsAMetric(@TempDir Path folder) throws Exception {
    try (LoneNode node = LoneNode.start(folder);
        Session session = new Session(node.file(), new Caller("test", _ -> "", false, _ -> {}));
        NodeMetrics metrics = new NodeMetrics(session)) {
      String text = metrics.scrape().text();
      assertTrue(text.contains("success{collector=\"pacemaker\"} 1"), text);
      assertTrue(text.contains("success{collector=\"systole\"} 0"), text);
    }
  }

  private void assertHas(String sample) {
    assertTrue(out.metrics().text().contains(sample + "\n"), out::toString);
  }

  private static ClusterState state(String changes) throws XmlException {
    return Services.present(SampleCluster.cib(changes));
  }
}
