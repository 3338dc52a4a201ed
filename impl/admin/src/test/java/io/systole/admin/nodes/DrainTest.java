package io.systole.admin.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.failover.CorosyncVotes;
import io.systole.admin.failover.QuorumAfterNodeLoss;
import io.systole.admin.view.CibWithAclUser;
import io.systole.cib.Cib;
import io.systole.cib.acl.CibUser;
import io.systole.cluster.corosync.CorosyncConf;
import io.systole.node.config.EngineQuorum;
import io.systole.node.config.NodeConfiguration;
import io.systole.scheduler.simulate.Services;
import io.systole.testing.cibs.Laws;
import io.systole.testing.cibs.SampleCluster;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DrainTest {
  @Test
  void itSaysWhatWillMove() throws Exception {
    Drain.Outlook outlook = outlook("", true);
    assertEquals(List.of(), outlook.obstacles());
    assertTrue(
        outlook.moves().stream().anyMatch(move -> move.equals("Move web from a to b")),
        outlook::toString);
  }

  @ParameterizedTest
  @CsvSource({
    "'', false, no quorum",
    "location ban=-INFINITY, true, web would run nowhere",
    "meta is-managed=false, true, web would stay"
  })
  void anObstacleIsNamed(String changes, boolean twoNode, String words) throws Exception {
    String found = outlook(changes, twoNode).obstacles().toString();
    assertTrue(found.contains(words), found);
  }

  @ParameterizedTest
  @CsvSource({"3, ''", "2, 1 of 2 needed votes are left", "-1, are unknown: not root"})
  void aQuorumDeviceCountsWhileItVotes(int present, String words) throws Exception {
    CorosyncConf conf =
        CorosyncConf.parse(
            """
            quorum {
              device {
                model: net
              }
            }
            """);
    NodeConfiguration.Engine engine =
        new NodeConfiguration.Engine(
            NodeConfiguration.EngineType.COROSYNC,
            2,
            false,
            Optional.empty(),
            ImmutableList.of(),
            true,
            EngineQuorum.of(conf),
            Optional.empty());
    QuorumAfterNodeLoss.Count count =
        () -> {
          if (present < 0) {
            throw AdminException.usage("not root", "");
          }
          return new CorosyncVotes(present, 2, 3);
        };
    String found = String.join("", outlook("", engine, count).obstacles());
    assertTrue(words.isEmpty() ? found.isEmpty() : found.contains(words), found);
  }

  private static Drain.Outlook outlook(String changes, boolean twoNode) throws Exception {
    return outlook(
        changes,
        new NodeConfiguration.Engine(
            NodeConfiguration.EngineType.COROSYNC,
            2,
            twoNode,
            Optional.empty(),
            ImmutableList.of()),
        () -> fail("without a quorum device Corosync is not asked"));
  }

  private static Drain.Outlook outlook(
      String changes, NodeConfiguration.Engine engine, QuorumAfterNodeLoss.Count count)
      throws Exception {

    return outlookOf(SampleCluster.cib(changes), "a", engine, count);
  }

  @Test
  void aHiddenServiceThatWouldStopIsAnObstacle() throws Exception {
    Element cib =
        Laws.denying(SampleCluster.cib("location l=-INFINITY"), List.of("//primitive[@id='web']"));
    Drain.Outlook outlook =
        Drain.ofServices(CibWithAclUser.of(Cib.of(cib), CibUser.of("nobody", List.of())), "a");
    assertEquals(
        List.of("(hidden) would run nowhere; see: systole why (hidden)"), outlook.obstacles());
    assertFalse(outlook.toString().contains("web"));
  }

  @ParameterizedTest
  @CsvSource({"1, false", "2, true", "3, true"})
  void theOtherNodesNeedAMajority(int expectedVotes, boolean lost) throws Exception {
    NodeConfiguration.Engine engine =
        new NodeConfiguration.Engine(
            NodeConfiguration.EngineType.COROSYNC,
            expectedVotes,
            false,
            Optional.empty(),
            ImmutableList.of());
    assertEquals(lost, !outlook("", engine, () -> fail("no device votes")).obstacles().isEmpty());
  }

  private static Drain.Outlook outlookOf(
      Element cib, String node, NodeConfiguration.Engine engine, QuorumAfterNodeLoss.Count count)
      throws AdminException {
    return Drain.withQuorum(
        Drain.ofServices(CibWithAclUser.of(cib), node),
        Drain.lossOfQuorum(Services.present(cib), node, new QuorumAfterNodeLoss(engine, count)));
  }
}
