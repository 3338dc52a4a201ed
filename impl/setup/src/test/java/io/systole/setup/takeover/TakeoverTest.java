package io.systole.setup.takeover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.admin.shell.NodeShell;
import io.systole.cib.Cib;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.ClusterOptions;
import io.systole.testing.cibs.SampleCluster;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TakeoverTest {
  @Test
  void aSettledClusterCanBeHandedOver() throws Exception {
    Element cib = SampleCluster.cib("option maintenance-mode=true");
    assertEquals(List.of(), TakeoverChecks.obstacles(cib, PacemakerOrSystole.SYSTOLE));
    assertEquals(List.of(), TakeoverChecks.differences(cib, cib));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          is not online  | 'b' in_ccm='true' -> 'b' in_ccm='false'
          class nagios   | class='ocf' provider='heartbeat' -> class='nagios'
          not configured | primitive id='web' -> primitive id='other'
          """)
  void anObstacleIsNamed(String words, String changes) throws Exception {
    String found =
        TakeoverChecks.obstacles(SampleCluster.cib(changes), PacemakerOrSystole.SYSTOLE).toString();
    assertTrue(found.contains(words), found);
  }

  @Test
  void aWatchdogAndDlmDoNotStopTheWayToSystole() throws Exception {
    Element cib = SampleCluster.cib("option have-watchdog=true & Dummy -> controld");
    assertEquals(List.of(), TakeoverChecks.obstacles(cib, PacemakerOrSystole.SYSTOLE));
    assertTrue(
        TakeoverChecks.obstacles(cib, PacemakerOrSystole.PACEMAKER)
            .toString()
            .contains("watchdog"));
  }

  @Test
  void maintenanceHidesNoPlan() throws Exception {
    String plan =
        TakeoverChecks.plan(SampleCluster.cib("option maintenance-mode=true & location home=50"))
            .toString();
    assertTrue(plan.contains("Move"), plan);
  }

  @Test
  void aResourceThatTheProbesMissIsADifference() throws Exception {
    assertTrue(
        TakeoverChecks.differences(SampleCluster.cib(""), SampleCluster.cib("start -> stop"))
            .contains("no longer found: web on a"));
  }

  @Test
  void attributesAreCarriedOverAsText() throws Exception {
    String script =
        Takeover.statusScript(
            SampleCluster.cib("transient note=it's $(due) & transient shutdown=1"));
    assertEquals(
        "--node=a\n--name=note\n--update=it's $(due)\n",
        NodeShell.local(NodeShell.BRIEF)
            .must("cibadmin() { :; }; attrd_updater() { printf '%s\\n' \"$@\"; }\n" + script));
  }

  @ParameterizedTest
  @CsvSource({
    "FREEZE, THAW",
    "PREPARE, STOP",
    "CONNECT, REFREEZE",
    "COMPARE, STOP",
    "THAW, FREEZE"
  })
  void theWayBackStopsOnlyAFrozenManager(TakeoverJournal.Step reached, TakeoverJournal.Step first) {
    assertEquals(
        first,
        new TakeoverJournal(PacemakerOrSystole.SYSTOLE, reached, "x", false, Element.of("cib"))
            .reversed()
            .next());
  }

  @ParameterizedTest
  @CsvSource({
    "Asia/Tokyo, '', Asia/Tokyo",
    "Etc/UTC, '', UTC",
    "Asia/Tokyo, option time-zone=+01:00, +01:00"
  })
  void rulesKeepTheTimeZoneOfTheMachine(ZoneId machine, String changes, String zone)
      throws Exception {
    Element cib = TakeoverChecks.withTimeZone(SampleCluster.cib(changes), machine);
    assertEquals(zone, ClusterOptions.withoutRules(cib).text(ClusterOption.TIME_ZONE));
  }

  @Test
  void theCheckNamesTheOptionWhereChangesWouldWait() throws Exception {
    String cib =
        "<cib><configuration><crm_config><cluster_property_set id='s'><nvpair id='p' PAIR/></cluster_property_set></crm_config></configuration></cib>";
    List<Boolean> named = new ArrayList<>();
    for (String pair :
        List.of(
            "name='stonith-enabled' value='true'",
            "name='stonith-enabled' value='false'",
            "name='changes-before-fencing' value='true'")) {
      named.add(
          TakeoverChecks.noteOnChanges(Cib.of(Xml.parse(cib.replace("PAIR", pair))).root())
              .orElse("")
              .contains("changes-before-fencing=true"));
    }
    assertEquals(List.of(true, false, false), named);
  }
}
