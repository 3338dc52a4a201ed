package io.systole.admin.plan;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.common.collect.Lists;
import io.systole.admin.BusyCib;
import io.systole.admin.cib.PlanForecast;
import io.systole.admin.status.ClusterStatus;
import io.systole.cib.history.RunningOperations;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.simulate.Simulation;
import io.systole.scheduler.simulate.SimulationRequest;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Origin;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Previews during a slow operation. */
final class ForecastTest {
  private final BusyCib cib = new BusyCib().resource("db", "n2");

  @Test
  void aRunningMigrationIsNoStep() throws XmlException {
    Element before = cib.started("db", "n1").runs("db", "migrate_to", "n1").build();
    PlanPreview preview = preview(before, cib.resource("web", "n1").text());
    assertEquals(List.of("web"), Lists.transform(preview.caused(), Step::resource));
    assertEquals(List.of(), preview.dueAnyway());
    assertEquals(1, preview.underWay().size());
  }

  @Test
  void aNewParameterRestartsAStartingResource() throws XmlException {
    Element before = cib.runs("db", "start", "n2").build();
    PlanPreview preview =
        preview(
            before,
            cib.text()
                .replace(
                    "</primitive>",
                    "<instance_attributes id='i'><nvpair id='p' name='port' value='1'/></instance_attributes></primitive>"));
    assertEquals(List.of(Step.Kind.RESTART), Lists.transform(preview.interruptions(), Step::kind));
    assertEquals(List.of(), preview.dueAnyway());
  }

  @Test
  void aSimulationGoesOnFromTheExpectedResult() throws XmlException {
    ClusterState after =
        simulated(PlanForecast.afterwards(cib.runs("db", "start", "n1").build(), BusyCib.NOW));
    assertEquals(
        Map.of("n2", "Started"), ClusterStatus.of(after.cib()).resources().getFirst().states());
  }

  @Test
  void aSimulatedResultReplacesThePendingEntry() throws XmlException {
    ClusterState after =
        simulated(
            cib.started("db", "n1").pending("db", "stop", "n1").runs("db", "stop", "n1").build());
    assertFalse(RunningOperations.any(after.cib()));
  }

  private static ClusterState simulated(Element cib) {
    return Services.present(
        requireNonNull(Simulation.run(cib, SimulationRequest.execution(BusyCib.NOW)).output()));
  }

  private static PlanPreview preview(Element before, String after) throws XmlException {
    return PlanPreview.of(before, Xml.parse(after), BusyCib.NOW, Origin.LIVE);
  }
}
