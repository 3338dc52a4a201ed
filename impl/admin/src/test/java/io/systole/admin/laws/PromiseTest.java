package io.systole.admin.laws;

import static io.systole.admin.Requests.creation;
import static io.systole.admin.Requests.delete;
import static io.systole.admin.Requests.file;
import static io.systole.admin.Requests.pairs;
import static io.systole.admin.Requests.parameters;
import static io.systole.admin.Requests.restart;
import static io.systole.admin.Requests.role;
import static io.systole.admin.Requests.settings;
import static io.systole.admin.Requests.words;
import static io.systole.admin.SimulatedCluster.LIMIT;
import static io.systole.admin.SimulatedCluster.running;
import static io.systole.admin.SimulatedCluster.saved;
import static io.systole.testing.cibs.ShortXml.acls;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.admin.SimulatedCluster;
import io.systole.admin.actions.BasicResourceActions;
import io.systole.admin.actions.ResourceFailureCleanup;
import io.systole.admin.actions.StopBeforeEdit;
import io.systole.admin.edits.AddConstraint;
import io.systole.admin.edits.CreateResource;
import io.systole.admin.edits.Draft;
import io.systole.admin.edits.ResourceSettings;
import io.systole.admin.edits.Ungroup;
import io.systole.admin.nodes.Drain;
import io.systole.admin.nodes.NodeFencing;
import io.systole.admin.plan.Step;
import io.systole.cib.edit.CibEdit;
import io.systole.testing.cibs.ShortXml;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Cases in which the laws have found a fault. */
final class PromiseTest {

  private static final String THREE =
      "<nodes><node id='1' uname='n1'/><node id='2' uname='n2'/><node id='3' uname='n3'/></nodes>";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          false | Move a from n1 to n2 | start a n2
          true | Stop a on n1 because n1 is fenced, and no other node takes it over; Stop b on n2 because this part of the cluster has no quorum, and no-quorum-policy forbids it | stop b n2
          """)
  void aFencingIsPreviewedWithTheQuorumThatIsLeft(boolean three, String steps, String performed)
      throws Exception {
    Element cib = running("<p id='a'/><p id='b'/>", three ? THREE : "").root();
    SimulatedCluster cluster = new LawCluster(cib, cib);
    assertEquals(
        "Fence (off) n1 'termination was requested'; " + steps,
        cluster
            .apply(NodeFencing.action("N1", "off", LIMIT))
            .preview()
            .orElseThrow()
            .plan()
            .interruptions()
            .stream()
            .map(Step::text)
            .collect(Collectors.joining("; ")));
    assertEquals(List.of(performed), cluster.operations());
    assertEquals(List.of(), cluster.preview(NodeFencing.action("n1", "on", LIMIT)).plan().caused());
  }

  @Test
  void aStopThatIsDueAnywayFailsNoUndrain() throws Exception {
    SimulatedCluster cluster = running("<p id='a'/>");
    cluster.interfere(
        new CibEdit.Create(
            "constraints", ShortXml.xml("<rsc_ticket rsc='a' ticket='t' loss-policy='stop'/>")));
    cluster.apply(new Drain(cluster, "n2", LIMIT).action(false, false, _ -> {}));
    assertEquals(List.of("stop a n1"), cluster.operations());
  }

  @Test
  void theDrainOfANodeWithoutAStatusEnds() throws Exception {
    Element cib = running("<p id='a'/>", THREE).root();
    SimulatedCluster cluster = new LawCluster(cib, cib);
    cluster.apply(new Drain(cluster, "n3", LIMIT).action(true, false, _ -> {}));
    cluster.exports("+node attribute n3 standby=true");
  }

  @Test
  void noRemovalRevivesAnIgnoredFailedStop() throws Exception {
    for (boolean restricted : List.of(false, true)) {
      String lists = acls("write /cib");
      SimulatedCluster cluster =
          running(
              "<p id='a'><meta target-role='Stopped'/><operations><op name='stop' interval='0' on-fail='ignore'/></operations></p>",
              lists);
      failStop(cluster);
      if (restricted) {
        cluster.asAlice();
      }
      cluster.refuses(new StopBeforeEdit(delete("a").edit(), true, LIMIT), "resource cleanup a");
      cluster.refuses(file(ShortXml.cib("", lists)).forced(), "resource cleanup a");
      cluster.apply(ResourceFailureCleanup.of("a", Optional.empty()));
      cluster.apply(delete("a"));
      assertEquals(List.of(), cluster.operations());
    }
  }

  @Test
  void aMemberDoesNotLeaveAHiddenValueOfItsGroupBehind() throws Exception {
    running(
            "<group id='g'><params password='x'/><p id='a'/><p id='b'/></group>",
            acls("write /cib", "deny //nvpair[@name='password']"))
        .asAlice()
        .refuses(new Ungroup("b"), "b would lose a hidden value");
  }

  @Test
  void aCleanUpDoesNotDependOnReadableOptions() throws Exception {
    SimulatedCluster cluster = running("<p id='a'/>", acls("write /cib", "deny //crm_config"));
    failStop(cluster);
    assertEquals(
        List.of("n1", "n2"),
        cluster.asAlice().apply(ResourceFailureCleanup.of("a", Optional.empty())).result().nodes());
    assertEquals(List.of(), cluster.state().failedOperations());
  }

  @ParameterizedTest
  @ValueSource(strings = {"b", "own"})
  void aHiddenMemberWithItsOwnRoleRefusesTheStopOfItsGroup(String denied) throws Exception {
    SimulatedCluster cluster =
        running(
                "<group id='g'><p id='a'/><p id='b'><meta id='own' target-role='Started'/></p></group>",
                acls("write /cib", "deny " + denied))
            .asAlice();
    cluster.refuses(role("g", "Stopped"), "a member overrules target-role of g");
    cluster.apply(role("g", "Started"));
    cluster.apply(BasicResourceActions.setMeta("g", "is-managed", "false"));
  }

  @Test
  void anInstanceWithAnOldHistoryUnderItsNumberRestarts() throws Exception {
    SimulatedCluster cluster = running("<clone id='k'><p id='a'/></clone>");
    for (String number : List.of("1", "2")) {
      cluster.interfere(
          new CibEdit.Modify(
              "status",
              ShortXml.xml(
                  """
                  <node_state id='N'><lrm id='N'><lrm_resources><lrm_resource id='a:0' class='ocf' provider='test' type='plain'>
                  <lrm_rsc_op operation='monitor' interval='0' op-status='0' rc-code='7' call-id='1' transition-key='1:1:7:dc'/>
                  </lrm_resource></lrm_resources></lrm></node_state>\
                  """
                      .replace("'N'", "'" + number + "'")),
              true));
    }
    cluster.apply(restart("k"));
    assertEquals(4, cluster.operations().size(), cluster.operations()::toString);
  }

  @Test
  void instancesWithNumberedAndPlainHistoriesRestart() throws Exception {
    String cib = Xml.write(running("<clone id='k'><p id='a'/></clone>").root());
    String numbered = cib.replaceFirst("(<lrm_resource id=.a)", "$1:0");
    assertEquals(cib.length() + 2, numbered.length());
    SimulatedCluster cluster = new SimulatedCluster(Xml.parse(numbered));
    cluster.apply(restart("k"));
    assertEquals(4, cluster.operations().size(), cluster.operations()::toString);
  }

  @Test
  void anImpossibleAddressNeedsForce() throws Exception {
    SimulatedCluster cluster = saved("");
    ResourceSettings wrong = settings("ip=192.0.2.256", "", "", "");
    cluster.refuses(creation("a", "address", wrong), "is no IP address");
    cluster.apply(creation("a", "address", wrong, CreateResource.Flag.FORCE));
    cluster.refuses(parameters("a", "ip=192.0.999.1"), "is no IP address");
    for (String right : List.of("192.0.2.255", "2001:db8::1", "host999.example")) {
      cluster.apply(parameters("a", "ip=" + right));
    }
    cluster.apply(
        creation(
            "b", "address", settings("ip=host999.example", "", "", ""), CreateResource.Flag.BARE));
  }

  @Test
  void aFileKeepsTheQuotesOfAValue() throws Exception {
    SimulatedCluster cluster = saved("<p id='a'/>");
    Draft replay = Draft.forReplay(cluster.root(), Optional.empty());
    creation("a", "plain", settings("", "", "", ""), CreateResource.Flag.BARE).edit(replay);
    for (String value : List.of("\"east\"", "'far east'")) {
      AddConstraint edit =
          new AddConstraint(
              AddConstraint.Type.LOCATION,
              words("a"),
              Optional.of("site eq " + value),
              pairs("id=l" + value.length()),
              true);
      edit.edit(replay);
      cluster.apply(edit);
    }
    assertEquals(List.of("east", "far east"), ruleValues(cluster.root()));
    assertEquals(List.of("\"east\"", "far east"), ruleValues(replay.cib()));
    new SimulatedCluster(replay.cib()).exports("+cib put constraints", "---rule");
  }

  private static List<String> ruleValues(Element cib) {
    return cib.descendants()
        .filter(one -> one.is("expression"))
        .map(one -> one.attribute("value", ""))
        .toList();
  }

  private static void failStop(SimulatedCluster cluster) {
    cluster.interfere(
        new CibEdit.Modify(
            "status",
            Element.of("lrm_resource", "id", "a")
                .plus(
                    ShortXml.xml(
                        "<lrm_rsc_op operation='stop' interval='0' op-status='0' rc-code='1' call-id='9' transition-key='1:1:0:dc'/>")),
            true));
  }
}
