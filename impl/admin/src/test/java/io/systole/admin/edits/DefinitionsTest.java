package io.systole.admin.edits;

import static io.systole.admin.Requests.cloning;
import static io.systole.admin.Requests.creation;
import static io.systole.admin.Requests.meta;
import static io.systole.admin.Requests.operations;
import static io.systole.admin.Requests.pairs;
import static io.systole.admin.Requests.parameters;
import static io.systole.admin.Requests.settings;
import static io.systole.admin.Requests.words;
import static io.systole.admin.SimulatedCluster.saved;
import static io.systole.testing.cibs.ShortXml.acls;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.systole.admin.AdminException;
import io.systole.admin.SimulatedCluster;
import io.systole.admin.agents.AgentCatalog;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;

/** New and changed resources, seen through the export as commands. */
final class DefinitionsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          plain | fake=1 | priority=1 | cpu=2 | "" | FORCE | a ocf:test:plain fake=1 --meta priority=1 --utilization cpu=2 --op monitor interval=10s --bare/
          plain | odd=1 | "" | "" | "" | FORCE BARE | plain odd=1 --bare/
          plain | "" | "" | "" | monitor;start timeout=5s | BARE | --op monitor interval=60s --op start interval=0s timeout=5s
          plain | "" | "" | "" | monitor timeout=5s;monitor interval=1h OCF_CHECK_LEVEL=10 | "" | --op monitor interval=10s timeout=5s --op monitor interval=1h OCF_CHECK_LEVEL=10
          plain | "" | priority=1 | "" | "" | CLONE BARE | plain --bare/resource clone a --meta priority=1/
          stateful | "" | "" | "" | "" | PROMOTABLE | role=Promoted --op promote interval=0s timeout=9s --bare/resource clone a --meta notify=true --meta promotable=true/
          """)
  void aResourceIsCreated(ArgumentsAccessor row) throws Exception {
    SimulatedCluster cluster = saved("");
    CreateResource request =
        creation(
            "a",
            cell(row, 0),
            settings(cell(row, 1), cell(row, 2), cell(row, 3), cell(row, 4)),
            words(cell(row, 5)).stream()
                .map(CreateResource.Flag::valueOf)
                .toArray(CreateResource.Flag[]::new));
    cluster.apply(request);
    cluster.exports("+" + cell(row, 6));
    assertEquals(
        List.of(request.element(cluster.agentCatalog())),
        cluster.configured().child("resources").orElseThrow().children());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          plain | fak=1 | "" | "" | "" | Did you mean fake
          plain | "" | migration-treshold=1 | "" | "" | Did you mean migration-threshold
          plain | "" | target-role=stoped | "" | "" | Did you mean stopped
          plain | "" | "" | cpu=x | "" | no amount
          plain | "" | "" | "" | promote | no operation
          plain | "" | "" | "" | monitor timout=1 | Did you mean timeout
          plain | "" | "" | "" | monitor timeout=soon | no value of timeout
          address | nic=1 | "" | "" | "" | 'ip' is required
          address | ip=1 nic=2 | "" | "" | "" | old has the same ip
          stonith:fence_apc | pcmk_host_lst=a | "" | "" | "" | Did you mean pcmk_host_list
          """)
  void aMistakeIsRefused(ArgumentsAccessor row) throws Exception {
    saved("<p id='old' type='address'><params ip='1'/></p>")
        .refuses(
            creation(
                "a",
                cell(row, 0),
                settings(cell(row, 1), cell(row, 2), cell(row, 3), cell(row, 4))),
            cell(row, 5));
  }

  @Test
  void anUpdateIsChecked() throws Exception {
    SimulatedCluster cluster =
        saved(
            "<group id='g'><p id='a' type='address'><params ip='1'/></p><p id='b' type='address'><params ip='2'/></p></group><p id='c'><params state='1' ip='3'/></p><p id='d'/>");
    cluster.refuses(parameters("a", "ip=2"), "b has the same ip");
    cluster.refuses(parameters("a", "ip="), "is required");
    cluster.refuses(parameters("a", "nic="), "no parameter of a");
    cluster.refuses(parameters("a", "odd=1"), "no parameter 'odd'");
    cluster.refuses(parameters("g", "ip=1"), "Name a member: a, b");
    cluster.refuses(change("g", "", "monitor", ""), "has no agent");
    cluster.refuses(change("a", "", "promote", ""), "no operation");
    cluster.apply(parameters("a", "ip=3"));
    cluster.apply(parameters("d", "state=1"));
    cluster.apply(new UpdateResource("b", settings("ip=3", "", "", ""), true));
    cluster.apply(parameters("b", "nic=1"));
    cluster.apply(meta("g", "note=1"));
    cluster.exports("+ip=3 nic=1 --group g", "+resource update g --meta note=1/");
  }

  @Test
  void anOperationIsChosenByNameRoleAndInterval() throws Exception {
    SimulatedCluster cluster =
        saved(
            "<p id='a'><operations><op name='monitor' interval='10s' timeout='1s'/><op name='monitor' interval='1min'/><op name='monitor' role='Master' interval='9s'/></operations></p>");
    cluster.refuses(change("a", "monitor timeout=2s", "", ""), "There are: monitor interval=10s");
    cluster.refuses(change("a", "", "monitor interval=60", ""), "there already");
    cluster.refuses(change("a", "", "", "monitor role=Promoted interval=3s"), "has no operation");
    cluster.apply(
        change(
            "a",
            "monitor interval=10s timeout=;monitor role=Promoted timeout=3s",
            "",
            "monitor interval=60s"));
    cluster.exports(
        "+plain --op monitor interval=10s --op monitor interval=9s role=Promoted timeout=3s --bare");
  }

  @Test
  void sharedOperationsAreCopied() throws Exception {
    SimulatedCluster cluster =
        saved(
            "<template id='t'><operations><op name='monitor' interval='7s'/><op name='stop' interval='0'/></operations></template><p id='a' template='t'/>"
                + "<p id='b'><operations id='o'><op name='monitor' interval='8s'/></operations></p><p id='c'><operations id-ref='o'/></p><p id='d'><operations id-ref='o'/></p>");
    for (String id : words("a c b")) {
      cluster.apply(change(id, "monitor timeout=3s", "", ""));
    }
    assertEquals(
        "[monitor interval=7s timeout=3s]",
        ResourceSettings.of(cluster.find("a").orElseThrow()).operations().toString());
    cluster.exports(
        "+c ocf:test:plain --op monitor interval=8s timeout=3s",
        "+d ocf:test:plain --op monitor interval=8s --bare");
  }

  @Test
  void aPromotableGroupGetsItsMonitors() throws Exception {
    SimulatedCluster cluster =
        saved(
            "<group id='g'><p id='a'/><p id='b' type='stateful'><operations><op name='monitor' interval='5s'/><op name='stop' interval='0'/></operations></p></group>");
    cluster.apply(cloning("g", true));
    cluster.exports(
        "+a ocf:test:plain --group",
        "+--op monitor interval=9s role=Promoted",
        "+clone g --meta notify=true --meta promotable=true");
  }

  @Test
  void wordsAreRead() throws Exception {
    for (String wrong : List.of("a", "=1", "a=1 a=2")) {
      assertThrows(AdminException.class, () -> pairs(wrong));
    }
    for (String wrong : List.of(" ", "interval=1")) {
      assertThrows(AdminException.class, () -> operations(wrong));
    }
    saved(
            "<p id='a'><operations><op name='monitor' interval='1' description='a b'/></operations></p>")
        .exports("+cib put resources");
    saved("<p id='a'><params><nvpair name='a=b' value='1'/></params></p>")
        .exports("+cib put resources");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          <op name='monitor' interval='5s' role='Promoted'/> | 1
          <op name='monitor' interval='5s'/><op name='monitor' interval='6s'/> | 2
          <op name='stop' interval='0'/> | 1
          <op name='monitor' interval='5s'/> | 2
          <op name='monitor' interval='5s' role='Unpromoted'/> | 2
          """)
  void onlyALoneMonitorGetsOneForThePromotedInstance(String operations, int count)
      throws Exception {
    SimulatedCluster cluster =
        saved("<p id='a' type='stateful'><operations>" + operations + "</operations></p>");
    cluster.apply(cloning("a", true));
    assertEquals(count, OperationSettings.all(cluster.find("a").orElseThrow()).size());
    assertEquals(
        count > 1 && !operations.contains("6s"), cluster.find("a-monitor-promoted").isPresent());
  }

  @Test
  void aMonitorOfTheUnpromotedRoleReplacesTheAdvisedOne() throws Exception {
    SimulatedCluster cluster = saved("");
    cluster.apply(
        creation("a", "stateful", settings("", "", "", "monitor interval=31s role=Unpromoted")));
    assertEquals(
        List.of("31s"),
        OperationSettings.all(cluster.find("a").orElseThrow()).stream()
            .filter(op -> op.attribute("name", "").equals("monitor"))
            .map(op -> op.attribute("interval", ""))
            .toList());
  }

  @Test
  void forcePassesWhatAnAgentLacks() throws Exception {
    SimulatedCluster cluster =
        saved("<group id='g'><p id='b' type='address'><params ip='1'/></p></group>");
    cluster.apply(
        creation(
            "a",
            "absent",
            settings("", "", "", ""),
            CreateResource.Flag.FORCE,
            CreateResource.Flag.BARE,
            CreateResource.Flag.PROMOTABLE));
    cluster.apply(
        creation("c", "address", settings("ip=1", "", "", ""), CreateResource.Flag.FORCE));
    cluster.apply(new UpdateResource("g", settings("odd=1", "", "", ""), true));
    cluster.exports("+clone a --meta notify=false --meta promotable=true", "+update g odd=1");
    cluster.refuses(
        creation("d", "plain", settings("", "", "", ""), CreateResource.Flag.PROMOTABLE),
        "cannot promote");
    cluster.refuses(change("g", "", "", "monitor"), "has no agent");
    cluster.refuses(change("g", "monitor", "", ""), "has no agent");
  }

  @Test
  void onlyTheSameValuesOfTheSameAgentCollide() throws Exception {
    SimulatedCluster cluster =
        saved("<p id='b'><params ip='1'/></p><p id='c' type='address'><params ip='2'/></p>");
    cluster.apply(creation("a", "address", settings("ip=1", "", "", "")));
    cluster.apply(
        creation(
            "pdu", "stonith:fence_apc", settings("ip=h username=u pcmk_host_list=n1", "", "", "")));
    cluster.exports("+create a ocf:test:address ip=1", "+create pdu stonith:fence_apc");
  }

  @Test
  void theLastOperationIsRemovedByItsName() throws Exception {
    SimulatedCluster cluster =
        saved("<p id='a'><operations><op name='monitor' interval='5s'/></operations></p>");
    cluster.refuses(change("a", "", "", "stop"), "There are: monitor interval=5s.");
    cluster.apply(change("a", "", "", "monitor"));
    cluster.refuses(change("a", "", "", "monitor"), "It has none.");
  }

  @Test
  void aResourceHasTheAgentOfItsTemplate() throws Exception {
    SimulatedCluster cluster =
        saved(
            "<template id='t' type='address'><params nic='1'/><operations><op name='monitor' interval='7s'/></operations></template><p id='a' template='t'/>");
    cluster.apply(parameters("t", "ip=1"));
    cluster.refuses(parameters("a", "fake=1"), "no parameter 'fake'");
    cluster.refuses(parameters("a", "nic="), "no parameter of a");
    cluster.apply(change("a", "", "monitor interval=9s", ""));
    cluster.apply(change("a", "monitor interval=9s timeout=1s", "", ""));
    assertEquals(
        "[monitor interval=7s, monitor interval=9s timeout=1s]",
        ResourceSettings.of(cluster.find("a").orElseThrow()).operations().toString());
  }

  @Test
  void hiddenOperationsAreNotChanged() throws Exception {
    saved(
            "<p id='a'><operations id-ref='o'/></p><p id='b'><operations id='o'><op name='monitor' interval='8s'/></operations></p>",
            acls("write a"))
        .asAlice()
        .refuses(new UpdateResource("a", settings("", "", "", "monitor"), true), "cannot see");
  }

  @Test
  void onlyAParameterForAnAddressHasToBeOne() throws Exception {
    SimulatedCluster cluster = saved("<p id='a' type='address'/>");
    cluster.apply(parameters("a", "nic=1.2.3.256 ip=1.2.3.255"));
    cluster.refuses(parameters("a", "ip=1.2.3.256"), "no IP address");
  }

  @Test
  void aPromotedMonitorComesFromItsOwnAgent() throws Exception {
    SimulatedCluster cluster =
        saved(
            "<group id='g'><p id='a'/><p id='b' type='leading'><operations><op name='monitor' interval='5s'/></operations></p></group>");
    cluster.apply(cloning("g", true));
    cluster.exports("+role=Promoted timeout=3s", "+--meta notify=false");
  }

  @Test
  void theElementOfANewMemberNeedsNoNeighbour() throws Exception {
    CreateResource plain = creation("a", "plain", settings("", "", "", ""));
    CreateResource member =
        new CreateResource(
            "a",
            plain.agent(),
            plain.settings(),
            Optional.of(GroupPosition.of("g", Optional.of("b"), Optional.empty())),
            plain.flags());
    AgentCatalog agents = saved("").agentCatalog();
    assertEquals(
        Element.of("group", "id", "g").plus(plain.element(agents)), member.element(agents));
  }

  private static String cell(ArgumentsAccessor row, int at) {
    return requireNonNull(row.getString(at));
  }

  private static UpdateResource change(String id, String set, String added, String removed)
      throws AdminException {
    return new UpdateResource(
        id, settings("", "", "", set), operations(added), operations(removed), false);
  }
}
