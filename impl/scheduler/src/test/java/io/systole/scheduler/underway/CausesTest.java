package io.systole.scheduler.underway;

import static io.systole.testing.cibs.Constraints.at;
import static io.systole.testing.cibs.Constraints.order;
import static io.systole.testing.cibs.Constraints.with;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.primitive;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.history.Duty;
import io.systole.cib.history.DutySection;
import io.systole.cib.history.ResourceHistoryElements;
import io.systole.scheduler.LivePlan;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Origin;
import io.systole.testing.cibs.CibBuilder;
import io.systole.xml.Element;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A change ends the stored duties only of the families that it concerns. */
class CausesTest {
  private final CibBuilder cib =
      CibBuilder.nodes("n1", "n2", "n3")
          .state("n3", LedgerCib.DOWN)
          .resources(cloned("dbs", primitive("db"), "promotable=true"), primitive("app"))
          .resources(primitive("ip"), primitive("far"), primitive("box", "remote-node=g"))
          .resources(primitive("inner"))
          .constraints(order("dbs", "app"), at("inner", "g"))
          .constraints(
              Stream.of("dbs", "app", "ip", "far")
                  .map(one -> at(one, "g", "-INFINITY"))
                  .toArray(String[]::new))
          .constraints(
              "<rsc_colocation id='near' rsc='ip' with-rsc='app' score='7' node-attribute='rack'/>",
              "<rsc_location id='best' rsc='dbs' node='n1' score='9' role='Promoted'/>",
              "<rsc_location id='rule' rsc='dbs'><rule id='r' role='Promoted' score='8'>"
                  + "<expression id='e' attribute='fast' operation='defined'/></rule></rsc_location>")
          .status("n1", "master-db", "10")
          .ran("n1", "db", "start=0");

  @ParameterizedTest
  @CsvSource({
    "standby, app far inner",
    "maintenance, app far inner",
    "capacity, app far inner",
    "shutdown, app far inner",
    "quorum, app far inner",
    "stickiness, app far inner",
    "unmanaged, app far inner",
    "parameter, app",
    "colocation, app",
    "rack, app",
    "ordering, app",
    "failure, app",
    "promotion score, app",
    "rule for the role, app",
    "found running, app",
    "found promoted, app",
    "dependent, app",
    "machine, inner",
    "other attribute, ''",
    "probe, ''",
    "score on a node that is down, ''",
    "failure on a node that is down, ''"
  })
  void aChangeEndsTheDutiesOfTheFamiliesThatItConcerns(String change, String ended) {
    List<Duty> stored = DutySection.read(status(new PlayedCluster(cib.build()).cib()));
    assertEquals("", withoutDuties(stored));
    apply(change);
    assertEquals(ended, withoutDuties(stored));
  }

  private void apply(String change) {
    switch (change) {
      case "standby", "maintenance" -> cib.attribute("n2", change, "true");
      case "capacity" -> cib.capacity("n2", "cpu=1");
      case "shutdown" -> cib.status("n2", "shutdown", "1");
      case "quorum" -> cib.withoutQuorum("ignore");
      case "stickiness" -> cib.also(defaults("resource-stickiness", "5"));
      case "unmanaged" -> cib.also(defaults("is-managed", "false"));
      case "parameter" -> cib.parameter("db", "port=2");
      case "colocation" -> cib.constraints(with("ip", "app", "6"));
      case "rack" -> cib.attribute("n1", "rack", "1");
      case "ordering" -> cib.constraints(order("app", "ip", "kind=Optional"));
      case "failure" -> cib.ran("n1", "db", "monitor/10000=1!");
      case "promotion score" -> cib.status("n2", "master-db", "5");
      case "rule for the role" -> cib.attribute("n2", "fast", "1");
      case "found running" -> cib.ran("n1", "app", "monitor=0").ran("n2", "app", "monitor=0");
      case "found promoted" -> cib.ran("n2", "db", "promote=0");
      case "dependent" -> cib.parameter("ip", "address=2");
      case "machine" -> cib.parameter("box", "memory=2");
      case "other attribute" -> cib.attribute("n1", "colour", "red");
      case "probe" -> cib.ran("n2", "app", "monitor=7");
      case "score on a node that is down" -> cib.constraints(at("app", "n3", "5"));
      case "failure on a node that is down" -> cib.ran("n3", "app", "start=1!");
      default -> throw new AssertionError(change);
    }
  }

  private static String defaults(String name, String value) {
    return "<rsc_defaults><meta_attributes id='d'><nvpair id='v' name='%s' value='%s'/>"
            .formatted(name, value)
        + "</meta_attributes></rsc_defaults>";
  }

  /** Of one member of each family, those that have no open duty. */
  private String withoutDuties(List<Duty> stored) {
    Element whole =
        ResourceHistoryElements.changed(
            cib.build(), "status", status -> DutySection.with(status, stored));
    List<String> bound =
        LivePlan.of(whole, read -> ClusterState.read(read, PlayedCluster.NOW, Origin.LIVE))
            .preferences()
            .duties()
            .open()
            .stream()
            .map(Duty::resource)
            .toList();
    return Stream.of("app", "far", "inner")
        .filter(one -> !bound.contains(one))
        .collect(joining(" "));
  }

  private static Element status(Element whole) {
    return whole.child("status").orElseThrow();
  }
}
