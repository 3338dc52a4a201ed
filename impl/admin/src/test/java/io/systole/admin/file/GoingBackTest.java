package io.systole.admin.file;

import static io.systole.admin.Requests.attributes;
import static io.systole.admin.Requests.file;
import static io.systole.admin.Requests.restart;
import static io.systole.admin.Requests.words;
import static io.systole.admin.SimulatedCluster.LIMIT;
import static io.systole.admin.SimulatedCluster.running;
import static io.systole.admin.SimulatedCluster.saved;
import static io.systole.testing.cibs.ShortXml.constraints;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.admin.AdminException;
import io.systole.admin.BusyCib;
import io.systole.admin.SimulatedCluster;
import io.systole.admin.change.Changes;
import io.systole.admin.edits.Ungroup;
import io.systole.admin.nodes.NodeActions;
import io.systole.cib.configuration.ConfigurationFile;
import io.systole.cib.configuration.PendingRevert;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.resources.ResolvedConfiguration;
import io.systole.testing.cibs.ShortXml;
import io.systole.xml.Element;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A whole configuration replaces the values of administrators, and not those of agents. */
final class GoingBackTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          site | new | old | old | old | false
          site | new | "" | "" | "" | false
          master-db | new | old | new | new | false
          master-db | "" | old | "" | "" | false
          master-db:1 | "" | old | "" | "" | false
          db-data-status | "" | old | "" | "" | false
          hana_x_roles | new | "" | new | new | false
          db-host | "" | old | old | old | false
          master-site | "" | old | old | old | false
          db-host | new | old | new | new | true
          db_host | new | "" | new | new | true
          db-tested | new | old | old | old | false
          db-tested | new | "" | "" | new | true
          """)
  void theOwnerOfAnAttributeDecides(
      String name, String present, String earlier, String restored, String applied, boolean noted)
      throws Exception {
    SimulatedCluster cluster = new SimulatedCluster(cib(name, present));
    assertEquals(
        restored, value(Changes.onCopy(cluster, cluster.root(), file(cib(name, earlier))), name));
    Apply export = file(ConfigurationFile.exported(cib(name, earlier)));
    cluster.apply(export);
    assertEquals(applied, value(cluster.root(), name));
    assertEquals(noted, cluster.notices().contains(name + " of n1 keeps its present value"));
    assertFalse(cluster.apply(export).result().changes());
  }

  @Test
  void aSecondGuardNeedsASoundFirstChange() throws Exception {
    SimulatedCluster cluster = running("<p id='db'/><p id='old'/>");
    Apply good = guarded(ShortXml.cib("<p id='db'/><p id='fresh'/>"));
    assertFalse(cluster.preview(good).difference().lines().toString().contains("revert"));
    PendingRevert order = cluster.apply(good).result().revert().orElseThrow();
    assertEquals(List.of("db"), order.services());
    assertTrue(order.deadline() > Instant.now().getEpochSecond());
    cluster.apply(restart("db"));
    cluster.apply(
        guarded(
            ShortXml.cib(
                "<p id='db'/>",
                constraints(
                    "<rsc_location rsc='db' node='n1' score='-INFINITY'/><rsc_location rsc='db' node='n2' score='-INFINITY'/>"))));
    cluster.refuses(good, "db has not recovered");
    assertEquals("", cluster.notices());
    cluster.apply(attributes("n1", "rack=5"));
    cluster.noted("cancels the pending revert");
    assertTrue(cluster.apply(Apply.confirm()).result());
    assertFalse(cluster.apply(Apply.confirm()).result());
    saved("").refuses(good, "only a running cluster");
  }

  @Test
  void aFileWithAnErrorNeedsForce() throws Exception {
    SimulatedCluster cluster = running("");
    Apply unfenced =
        file(ShortXml.cib("<p id='a'/>", "<crm_config/><nodes><node id='9' uname='far'/></nodes>"));
    cluster.refuses(unfenced, "no fence device");
    assertEquals(List.of("far"), cluster.apply(unfenced.forced()).result().foreignNodes());
  }

  @Test
  void aCutFileDeletesNothing(@TempDir Path folder) throws Exception {
    Path cut = Files.writeString(folder.resolve("cut"), "#!/bin/sh\nset -e\n");
    saved("<p id='a'/>")
        .refuses(
            new Apply(
                WantedConfiguration.read(cut.toString(), _ -> new Ungroup("a")), Optional.empty()),
            "neither XML nor a command");
  }

  @Test
  void onlyServicesThatWorkAndShallGoOnAreGuarded() throws Exception {
    String off = "<meta target-role='Stopped'/>";
    SimulatedCluster cluster = running("<p id='a'/><p id='b'/><p id='c'>" + off + "</p>");
    Apply next =
        guarded(
            ShortXml.cib("<group id='g'><p id='a'/></group><p id='b'>" + off + "</p><p id='c'/>"));
    assertEquals(List.of("g"), cluster.apply(next).result().revert().orElseThrow().services());
    assertEquals(Optional.empty(), cluster.apply(guarded(cluster.root())).result().revert());
  }

  @Test
  void aNewOrderDiffersFromThePendingOne() throws Exception {
    SimulatedCluster cluster = new SimulatedCluster(ShortXml.cib(""));
    long before = Instant.now().plus(LIMIT).getEpochSecond();
    long first =
        cluster
            .apply(guarded(ShortXml.cib("<p id='a'/>")))
            .result()
            .revert()
            .orElseThrow()
            .deadline();
    assertTrue(before <= first && first <= Instant.now().plus(LIMIT).getEpochSecond());
    assertTrue(
        cluster.apply(guarded(ShortXml.cib(""))).result().revert().orElseThrow().deadline()
            > first);
  }

  @ParameterizedTest
  @CsvSource({"db, true", "mail, false"})
  void aGuardedServiceThatIsBusyHasNotRecovered(String guarded, boolean refused) throws Exception {
    SimulatedCluster cluster =
        new SimulatedCluster(
            new BusyCib()
                .resource("db", "n1")
                .started("db", "n1")
                .resource("mail", "n1")
                .started("mail", "n1")
                .runs("db", "stop", "n1")
                .build());
    cluster.interfere(new PendingRevert(1, words(guarded)).edits().toArray(CibEdit[]::new));
    Executable second = () -> Changes.onCopy(cluster, cluster.root(), guarded(ShortXml.cib("")));
    if (refused) {
      assertEquals(AdminException.Kind.UNSAFE, assertThrows(AdminException.class, second).kind());
    } else {
      assertDoesNotThrow(second);
    }
  }

  private static Apply guarded(Element cib) {
    return new Apply(_ -> cib, Optional.of(LIMIT));
  }

  private static String value(Element cib, String name) {
    return ResolvedConfiguration.of(cib, 0).attributesOf("n1").getOrDefault(name, "");
  }

  private static Element cib(String name, String value) throws AdminException {
    return NodeActions.withAttribute(
        ShortXml.cib(
            "<p id='db'/>",
            constraints(
                "<rsc_location rsc='db'><rule score='1'><expression attribute='db-tested' operation='defined'/></rule></rsc_location>")),
        "n1",
        name,
        value);
  }
}
