package io.systole.admin.validation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.admin.AdminException;
import io.systole.admin.Requests;
import io.systole.admin.SimulatedCluster;
import io.systole.admin.edits.UpdateResource;
import io.systole.admin.view.CibWithAclUser;
import io.systole.cib.Cib;
import io.systole.cib.acl.CibUser;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.node.validation.AgentValidationCall;
import io.systole.node.validation.AgentValidationResult;
import io.systole.scheduler.state.Resource;
import io.systole.testing.cibs.Laws;
import io.systole.testing.cibs.ShortXml;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class AgentValidationReportTest {

  /** A cluster whose agents end {@code validate-all} with a given status. */
  private static final class Checking extends SimulatedCluster {
    final List<AgentValidationCall> calls = new ArrayList<>();
    private final ToIntFunction<AgentValidationCall> agent;

    Checking(Element cib, ToIntFunction<AgentValidationCall> agent) {
      super(cib);
      this.agent = agent;
      var _ = atRest();
    }

    @Override
    protected AgentValidationResult validate(AgentValidationCall call) {
      assertEquals(List.of(), operations(), "an operation has preceded the question");
      calls.add(call);
      return AgentValidationResult.of(agent.applyAsInt(call), "no such file");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          6 | 0 | refusal | <p id='db'/>
          2 | 2 | refusal | <p id='db'/>
          1 | 0 | refusal | <p id='db'/>
          5 | 0 | refusal | <clone id='c'><p id='db'/></clone>
          5 | 0 | refusal | <group id='g'><p id='disk'/><p id='db'/></group>
          1 | 1 | warning | <p id='db'/>
          5 | 0 | warning | <p id='db'><meta target-role='Stopped'/></p>
          5 | 0 | warning | <p id='db'><meta is-managed='false'/></p>
          0 | 5 | nothing | <p id='db'/>
          3 | 3 | nothing | <p id='db'/>
          """)
  void theStatusesOfNewAndPresentValuesGive(int wanted, int present, String result, String xml)
      throws AdminException {
    Checking cluster = new Checking(cib(xml), call -> isNew(call) ? wanted : present);
    if (result.equals("refusal")) {
      cluster.refuses(Requests.parameters("db", "fake=new"), "no such file");
      var _ = cluster.apply(forced("db"));
    } else {
      var _ = cluster.apply(Requests.parameters("db", "fake=new"));
    }
    assertEquals(!result.equals("nothing"), cluster.notices().contains("no such file"));
    assertTrue(cluster.values("db").contains("fake=new"));
  }

  @Test
  void aValueThatNeedsTheRestartOfAnotherResourceIsNotRefused() throws AdminException {
    Checking cluster =
        new Checking(
            cib("<group id='g'><p id='disk'/><p id='db'/></group>"),
            call -> call.resource().equals("db") ? 5 : 0);
    AgentValidationReport objections =
        AgentValidationReport.to(
            change("disk", "db"), CibWithAclUser.of(cluster.root()), 0, cluster::askAgents);
    assertEquals(List.of(), objections.refusals());
    assertTrue(objections.warnings().getFirst().endsWith("once the cluster has started disk"));
  }

  @Test
  void aUserWhoMayNotMakeTheChangeRunsNoAgent() throws Exception {
    Checking cluster = new Checking(cib("<p id='db'/>"), _ -> 0);
    CibWithAclUser view = restricted(cluster, "//primitive[@id='db']");
    assertThrows(
        AdminException.class,
        () -> AgentValidationReport.to(change("db"), view, 0, cluster::askAgents));
    assertEquals(List.of(), cluster.calls);
  }

  @Test
  void anAgentThatKnowsAHiddenValueIsNotQuoted() throws Exception {
    Checking cluster = new Checking(cib("<p id='db'><params state='hidden'/></p>"), _ -> 6);
    CibWithAclUser view = restricted(cluster, "//nvpair[@name='state']");
    String refusal =
        AgentValidationReport.to(change("db"), view, 0, cluster::askAgents).refusals().getFirst();
    assertFalse(refusal.contains("no such file"), refusal);
  }

  @ParameterizedTest
  @MethodSource("io.systole.testing.cibs.Laws#drawn")
  void newValuesAreCheckedWhereverTheyAreStarted(String name) throws Exception {
    Element cib = InMemoryCibUpgrade.of(Laws.cib(name));
    List<String> ids =
        new SimulatedCluster(cib)
            .state().resources().stream()
                .filter(one -> one.isPrimitive() && one.standard().equals("ocf"))
                .filter(one -> !one.orphan() && !one.implicit() && !one.isConnection())
                .map(Resource::configId)
                .distinct()
                .limit(3)
                .toList();
    for (String id : ids) {
      Checking cluster = new Checking(cib, _ -> 0);
      var _ = cluster.apply(forced(id));
      assertTrue(cluster.calls.stream().allMatch(AgentValidationReportTest::isNew));
      List<String> checked = cluster.calls.stream().map(AgentValidationCall::node).toList();
      for (String operation : cluster.operations()) {
        String node = operation.substring(operation.lastIndexOf(' ') + 1);
        assertTrue(
            !operation.startsWith("start " + id + " ")
                || checked.contains(node)
                || cluster.notices().matches("(?s).*were not checked on [^:]*" + node + ".*"),
            operation + " after checks on " + checked);
      }
    }
  }

  private static Element cib(String resources) {
    return ShortXml.cib(resources);
  }

  private static boolean isNew(AgentValidationCall call) {
    return "new".equals(call.parameters().get("fake"));
  }

  private static UpdateResource forced(String id) throws AdminException {
    return new UpdateResource(id, Requests.settings("fake=new", "", "", ""), true);
  }

  private static CibWithAclUser restricted(Checking cluster, String denied) throws Exception {
    return CibWithAclUser.of(
        Cib.of(Laws.denying(cluster.root(), List.of(denied))), CibUser.of("nobody", List.of()));
  }

  private static Element change(String... ids) {
    Element change = Element.of("change");
    for (String id : ids) {
      Element pair = Element.of("nvpair", "id", id + "-fake", "name", "fake", "value", "new");
      Element set = Element.of("instance_attributes", "id", id + "-new").plus(pair);
      change =
          change.plus(
              Element.of("modify", "section", "resources", "create", "true")
                  .plus(Element.of("primitive", "id", id).plus(set)));
    }
    return change;
  }
}
