package io.systole.daemons.cib;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.lineage.Basis;
import io.systole.cib.lineage.LineageCodec;
import io.systole.cib.store.DiskFolder;
import io.systole.protocol.cib.Keepers;
import io.systole.protocol.cib.ReasonForNoTerm;
import io.systole.protocol.cib.TermCodec;
import io.systole.testing.roles.CibRounds;
import io.systole.testing.roles.MemoryCluster;
import io.systole.testing.roles.Timeouts;
import io.systole.xml.Element;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real replicas without quorum: terms of survivors, their meeting, and the changes that wait. */
@Timeout(Timeouts.HANG_SECONDS)
final class SurvivorTermsTest {

  @TempDir Path folder;

  @Test
  void theLoserStoresNothingUntilItsOwnConfigurationIsKept() throws Exception {
    changeAlone("n1", Basis.TAKEOVER);
    changeAlone("n2", Basis.UNFENCED);
    AtomicReference<Path> stored = new AtomicReference<>(folder);
    CibRole blocked =
        new CibRole(context -> {
          stored.set(InitialCib.folder(context));
          Files.createDirectory(InitialCib.folder(context).resolve("aside.tmp"));
          return DiskFolder.in(InitialCib.folder(context));
        });
    MemoryCluster group = new MemoryCluster(3);
    try (CibNode one = start("n1", group);
        CibNode two = CibNode.start("n2", blocked, group, folder)) {
      one.awaitView(2);
      one.synchronise(2);
      two.awaitFailure("cant-store");
    }
    Files.delete(requireNonNull(stored.get()).resolve("aside.tmp"));

    group = new MemoryCluster(3);
    try (CibNode one = start("n1", group);
        CibNode two = start("n2", group)) {
      two.awaitView(2);
      assertEquals("n2", listedNode(two.ask("<query/>")));
      two.synchronise(3);
      assertEquals("n1", listedNode(two.ask("<query/>")));
      assertEquals("0", one.ask("<aside/>").attribute("count", ""));

      Element aside = two.ask("<aside/>");
      assertEquals("n2", listedNode(aside.child("cib").orElseThrow()));
      assertFalse(two.ask("<dismiss-aside name='../format'/>").has("file"));
      Element dismissed =
          two.ask(
              "<dismiss-aside name='" + Path.of(aside.attribute("file", "")).getFileName() + "'/>");
      assertTrue(Files.readString(Path.of(dismissed.attribute("file", ""))).contains("n2"));
      assertEquals("0", two.ask("<aside/>").attribute("count", ""));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "FENCING, awaits-fencing, awaits-fencing",
    "CONSENT, no-quorum, awaits-fencing",
    "NOTHING, no-quorum, no-quorum"
  })
  void theObstacleDecidesWhoWaits(ReasonForNoTerm.Awaits awaits, String command, String agent)
      throws Exception {
    try (CibNode node = start("n1", new MemoryCluster(3))) {
      node.awaitView(1);
      node.ask(
          TermCodec.withObstacle(
                  CibRounds.order(node, 1, node.name()),
                  Optional.of(new ReasonForNoTerm("why", "how", awaits)))
              .toString());

      assertEquals(command, node.failure("<change><bump/></change>"));
      assertEquals(agent, node.failure("<change operation='monitor of db'><bump/></change>"));
    }
  }

  private void changeAlone(String name, Basis basis) throws Exception {
    try (CibNode node = start(name, new MemoryCluster(3))) {
      node.awaitView(1);
      Keepers alone = new Keepers(ImmutableSortedSet.of(node.name()), 1, Optional.of(basis));
      node.ask(
          TermCodec.withKeepers(CibRounds.order(node, 1, node.name()), Optional.of(alone))
              .toString());
      node.ask(
          "<change><create section='nodes'><node id='1' uname='" + name + "'/></create></change>");
      assertEquals(alone.survivors(), LineageCodec.survivors(node.ask("<state/>")));
    }
  }

  private static String listedNode(Element cib) {
    return cib.at("configuration", "nodes", "node").orElseThrow().attribute("uname", "");
  }

  private CibNode start(String name, MemoryCluster group) throws Exception {
    return CibNode.start(name, new CibRole(), group, folder);
  }
}
