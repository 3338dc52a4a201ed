package io.systole.scheduler.display;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Origin;
import io.systole.testing.cibs.CibBuilder;
import io.systole.testing.cibs.Resources;
import io.systole.xml.Element;
import java.time.ZoneOffset;
import java.util.EnumSet;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the display of {@code crm_mon} for small clusters. */
final class ClusterDisplayTest {

  private static final CibBuilder CLUSTER =
      CibBuilder.nodes("n1", "n2")
          .resources(
              Resources.primitive("db"),
              Resources.group("web", Resources.primitive("ip"), Resources.primitive("www")),
              Resources.cloned("pings", Resources.primitive("ping")),
              Resources.primitive("rest", "target-role=Stopped"))
          .constraints(
              "<rsc_location id='no-db' rsc='db' node='n2' score='-INFINITY'/>",
              "<rsc_location id='likes' rsc='db' node='n1' score='5'/>")
          .also("<tags><tag id='both'><obj_ref id='db'/><obj_ref id='ping'/></tag></tags>")
          .attribute("n1", "rack", "a")
          .status("n1", "fail-count-ip#monitor_10000", "2")
          .ran("n1", "db", "start=0")
          .ran("n1", "ip", "start=0 monitor/10000=7@86400 start=0")
          .ran("n1", "ping", "start=0")
          .ran("n2", "ping", "start=0");

  private final EnumSet<Section> sections = EnumSet.of(Section.RESOURCES);
  private final EnumSet<DisplayOption> details = EnumSet.of(DisplayOption.PENDING);
  private String node = "";
  private String resource = "";
  private ImmutableList<Element> fencing = ImmutableList.of();

  private String shown(CibBuilder cib) {
    TextListWriter out = new TextListWriter();
    display(cib).write(out);
    return out.toString();
  }

  private ClusterDisplay display(CibBuilder cib) {
    return new ClusterDisplay(
        ClusterState.readPresent(cib.build(), 90_000, Origin.SAVED),
        new ClusterDisplay.Request(
            Sets.immutableEnumSet(sections), Sets.immutableEnumSet(details), node, resource, ""),
        new StatusDisplayInputs(false, "", Optional.of(fencing), ZoneOffset.UTC));
  }

  private void only(Section section) {
    sections.clear();
    sections.add(section);
  }

  @ParameterizedTest
  @CsvSource({
    "none, red, ''",
    "migrate-on-red, RED, RED",
    "migrate-on-red, yellow, YELLOW",
    "migrate-on-red, -INFINITY, RED",
    "migrate-on-red, -5, ''",
    "progressive, -100, RED",
    "progressive, -10, YELLOW",
    "progressive, -9, ''",
    "progressive, green, ''"
  })
  void aNumberAsHealthHasTheColorOfItsScore(String strategy, String value, String color) {
    only(Section.NODES);
    String text =
        shown(
            CibBuilder.nodes("n1")
                .option("node-health-strategy", strategy)
                .option("node-health-red", "-100")
                .option("node-health-yellow", "-10")
                .status("n1", "#health-disk", value));
    assertEquals(!color.isEmpty(), text.contains("(health is " + color), text);
  }

  @Test
  void activeResourcesAreShownAndInactiveOnesCounted() {
    assertEquals(
        """
        Active Resources:
          * db\t(ocf:test:plain):\t Started n1
          * Resource Group: web (1 member inactive):
            * ip\t(ocf:test:plain):\t Started n1
          * Clone Set: pings [ping]:
            * Started: [ n1 n2 ]
        """,
        shown(CLUSTER));
  }

  @Test
  void inactiveResourcesAreShownOnRequest() {
    details.add(DisplayOption.INACTIVE);
    String text = shown(CLUSTER);
    assertTrue(text.startsWith("Full List of Resources:\n"), text);
    assertTrue(text.contains("* Resource Group: web:\n"), text);
    assertTrue(text.contains("* www\t(ocf:test:plain):\t Stopped\n"), text);
    assertTrue(text.contains("* rest\t(ocf:test:plain):\t Stopped (disabled)\n"), text);
  }

  @Test
  void oneNodeShowsWhatIsOnIt() {
    node = "N2";
    assertEquals(
        """
        Active Resources:
          * Clone Set: pings [ping]:
            * Started: [ n2 ]
        """,
        shown(CLUSTER));
  }

  @Test
  void aMemberIsShownWithinItsGroup() {
    resource = "ip";
    assertEquals(
        """
        Active Resources:
          * Resource Group: web (1 member inactive):
            * ip\t(ocf:test:plain):\t Started n1
        """,
        shown(CLUSTER));
  }

  @Test
  void aTagStandsForItsResources() {
    resource = "both";
    String text = shown(CLUSTER);
    assertTrue(text.contains("* db\t") && text.contains("pings"), text);
    assertFalse(text.contains("web"), text);
  }

  @Test
  void whatIsNotThereIsNotShown() {
    resource = "nothing";
    assertEquals("Active Resources:\n  * No active resources\n", shown(CLUSTER));
  }

  @Test
  void briefIsACountForEachAgent() {
    details.add(DisplayOption.BRIEF);
    String text = shown(CLUSTER);
    assertTrue(text.contains("  * 1\t(ocf:test:plain):\tActive n1\n"), text);
    assertTrue(text.contains("    * 1/2\t(ocf:test:plain):\tActive n1\n"), text);
  }

  @Test
  void byNodeEachHasItsResources() {
    only(Section.NODES);
    details.add(DisplayOption.BY_NODE);
    String text = shown(CLUSTER);
    assertTrue(
        text.contains(
            """
              * Node n2: online:
                * Resources:
                  * ping\t(ocf:test:plain):\t Started
            """
                .indent(0)),
        text);
  }

  @Test
  void fullDetailHasIdsAndEachInstance() {
    sections.add(Section.NODES);
    details.add(DisplayOption.FULL);
    String text = shown(CLUSTER);
    assertTrue(text.contains("* Node n1 (1): online, feature set <3.15.1\n"), text);
    assertTrue(text.contains("    * ping\t(ocf:test:plain):\t Started n2\n"), text);
  }

  @Test
  void attributesAreThoseOfPeople() {
    only(Section.ATTRIBUTES);
    assertEquals(
        "Node Attributes:\n  * Node: n1:\n    * " + "rack" + " ".repeat(28) + "\t: a         \n",
        shown(CLUSTER));
  }

  @Test
  void failCountsAreShownWhereThereAreAny() {
    only(Section.FAIL_COUNTS);
    assertEquals(
        """
        Migration Summary:
          * Node: n1:
            * ip: migration-threshold=1000000 fail-count=2
        """,
        shown(CLUSTER));
  }

  @Test
  void operationsAreShownWithTheirTimes() {
    only(Section.OPERATIONS);
    details.add(DisplayOption.TIMING);
    resource = "web";
    String text = shown(CLUSTER);
    assertTrue(text.contains("      * (1) start: rc=0 (OK)\n"), text);
    assertTrue(
        text.contains(
            "(2) monitor: interval=\"10000ms\" last-rc-change=\"Fri Jan  2 00:00:00 1970\""
                + " rc=7 (Not running)\n"),
        text);
    assertFalse(text.contains("* db"), text);
  }

  @Test
  void aFailureIsToldInPlainWordsOrWithAllDetails() {
    only(Section.FAILURES);
    assertEquals(
        """
        Failed Resource Actions:
          * ip 10s-interval monitor on n1 returned 'Not running' at Fri Jan  2 00:00:00 1970
        """,
        shown(CLUSTER));
    details.add(DisplayOption.FULL);
    String text = shown(CLUSTER);
    assertTrue(
        text.contains("ip_monitor_10000 on n1 'Not running' (7): call=2, status='Done'"), text);
    node = "n2";
    assertEquals("", shown(CLUSTER));
  }

  @Test
  void onlyNegativeConstraintsAreBans() {
    only(Section.BANS);
    assertEquals(
        "Negative Location Constraints:\n  * no-db\tprevents db from running on n2\n",
        shown(CLUSTER));
    resource = "web";
    assertEquals("", shown(CLUSTER));
  }

  @Test
  void ofFencingsAlikeTheLastIsShown() {
    Element failed =
        Element.of("fenced", "target", "n2", "action", "off", "status", "failed")
            .with("executor", "n1")
            .with("client", "controller")
            .with("client-node", "n1")
            .with("reason", "no power")
            .with("finished", "60");
    Element done = failed.with("status", "ok").with("reason", "").with("finished", "3600");
    fencing = ImmutableList.of(failed, failed.with("finished", "120"), done);
    sections.clear();
    sections.addAll(ImmutableSet.of(Section.FENCING_FAILED, Section.FENCING_PENDING));
    assertEquals(
        """
        Failed Fencing Actions:
          * turning off of n2 by n1 for controller@n1 last failed (no power) at \
        1970-01-01 00:02:00Z (a later attempt from n1 succeeded)
        """,
        shown(CLUSTER));
    sections.addAll(Section.FENCING);
    String text = shown(CLUSTER);
    assertTrue(text.contains("Fencing History:\n  * turning off of n2 by n1"), text);
    assertEquals(3, display(CLUSTER).xml().getLast().children().size());
  }

  @Test
  void aTicketThatAConstraintNeedsIsKnown() {
    only(Section.TICKETS);
    CibBuilder cib =
        CibBuilder.nodes("n1")
            .resources(Resources.primitive("db"))
            .constraints("<rsc_ticket id='t' rsc='db' ticket='site-a'/>");
    assertEquals("Tickets:\n  * site-a\trevoked\n", shown(cib));
  }

  @Test
  void aPageHasNoMarkupFromTheConfiguration() {
    HtmlListWriter page = new HtmlListWriter();
    page.begin("<b>");
    page.item("a & b");
    page.end();
    assertEquals("<h2>&lt;b&gt;</h2>\n<ul>\n<li>a &amp; b</li>\n</ul>\n", page.toString());
  }

  @Test
  void whatAProbeFoundUnusableIsAFailureOnlyIfNoNodeIsLeft() {
    sections.add(Section.FAILURES);
    details.add(DisplayOption.INACTIVE);
    CibBuilder cib =
        CibBuilder.nodes("n1", "n2")
            .resources(Resources.primitive("db"))
            .ran("n1", "db", "monitor=2");
    assertTrue(shown(cib).contains("Stopped (Invalid parameter)"), () -> shown(cib));
    assertFalse(shown(cib).contains("Failed Resource Actions"));
    assertTrue(shown(cib.ran("n2", "db", "monitor=5")).contains("Failed Resource Actions"));
  }

  @Test
  void aCloneHasTheTargetRoleOfWhatItClones() {
    details.add(DisplayOption.INACTIVE);
    CibBuilder cib =
        CibBuilder.nodes("n")
            .resources(Resources.cloned("c", Resources.primitive("a", "target-role=Stopped")));
    Element clone = display(cib).xml().getFirst().child("clone").orElseThrow();
    assertEquals("Stopped", clone.attribute("target_role", ""));
  }
}
