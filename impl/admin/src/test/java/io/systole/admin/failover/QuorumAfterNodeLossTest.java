package io.systole.admin.failover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import io.systole.cluster.corosync.CorosyncConf;
import io.systole.kernel.NodeName;
import io.systole.node.config.EngineQuorum;
import io.systole.node.config.NodeConfiguration;
import io.systole.scheduler.simulate.Services;
import io.systole.xml.Xml;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class QuorumAfterNodeLossTest {

  /** The nodes are n1, n2 and so on. A minus before the votes of one means that it is down. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 1 1     |                                                  | n1 |
          1 1 -1    |                                                  | n1 | 1 of 3 are left
          1 1 -1    |                                                  | n3 |
          3 1 1     |                                                  | n1 | 2 of 5 are left
          3 1 -1    |                                                  | n2 |
          1 1 1     | expected_votes: 4                                | n1 | 2 of 4 are left
          1 1       | two_node: 1                                      | n1 |
          1 1 -1    | two_node: 1                                      | n1 | 1 of 3 are left
          1 1       | auto_tie_breaker: 1                              | n2 |
          1 1       | auto_tie_breaker: 1                              | n1 | 1 of 2 are left
          -1 1 1 1  | auto_tie_breaker: 1                              | n3 |
          -1 1 1 1  | auto_tie_breaker: 1                              | n2 | 2 of 4 are left
          1 1 -1 -1 | auto_tie_breaker: 1                              | n2 | 1 of 4 are left
          1 1       | auto_tie_breaker: 1; auto_tie_breaker_node: highest | n1 |
          1 1       | auto_tie_breaker: 1; auto_tie_breaker_node: highest | n2 | 1 of 2 are left
          1 1 1 -1  | auto_tie_breaker: 1; auto_tie_breaker_node: 4 2  | n1 |
          1 1 1 -1  | auto_tie_breaker: 1; auto_tie_breaker_node: 4 2  | n2 | 2 of 4 are left
          """)
  void theVotesOfTheFileDecide(String votes, String options, String lost, String loss)
      throws Exception {
    assertEquals(
        Optional.ofNullable(loss),
        loss(votes, options == null ? "" : options, lost, () -> fail("Corosync is not needed")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 1 1 -1 -1 | last_man_standing: 1                      | 3 | n1 |
          1 1 1 -1 -1 | last_man_standing: 1                      | 5 | n1 | 2 of 3 needed votes are left
          1 1 1 -1 -1 | allow_downscale: 1                        | 3 | n1 |
          1 1 -1 -1   | last_man_standing: 1; auto_tie_breaker: 1 | 2 | n2 |
          1 1 -1 -1   | last_man_standing: 1; auto_tie_breaker: 1 | 2 | n1 | 1 of 2 needed votes are left
          """)
  void corosyncKnowsTheVotesThatItHasLowered(
      String votes, String options, int expected, String lost, String loss) throws Exception {
    assertEquals(
        Optional.ofNullable(loss),
        loss(votes, options, lost, () -> new CorosyncVotes(0, expected / 2 + 1, expected)));
  }

  private static Optional<String> loss(
      String votes, String options, String lost, QuorumAfterNodeLoss.Count count) throws Exception {
    List<String> each = Splitter.on(' ').splitToList(votes);
    StringBuilder listed = new StringBuilder();
    StringBuilder nodes = new StringBuilder();
    StringBuilder states = new StringBuilder();
    ImmutableList.Builder<NodeConfiguration.Member> members = ImmutableList.builder();
    for (int id = 1; id <= each.size(); id++) {
      int own = Integer.parseInt(each.get(id - 1));
      listed.append(
          "node {\nname: n%d\nnodeid: %d\nquorum_votes: %d\n}\n".formatted(id, id, Math.abs(own)));
      nodes.append("<node id='%d' uname='n%d'/>".formatted(id, id));
      states.append(
          "<node_state id='%d' uname='n%d' in_ccm='%b' crmd='%s' join='%s' expected='%5$s'/>"
              .formatted(
                  id, id, own > 0, own > 0 ? "online" : "offline", own > 0 ? "member" : "down"));
      members.add(new NodeConfiguration.Member(new NodeName("n" + id), id, "", 0));
    }
    CorosyncConf conf =
        CorosyncConf.parse(
            "quorum {\n%s\n}\nnodelist {\n%s}\n".formatted(options.replace(';', '\n'), listed));
    NodeConfiguration.Engine engine =
        new NodeConfiguration.Engine(
            NodeConfiguration.EngineType.COROSYNC,
            each.size(),
            conf.twoNode(),
            Optional.empty(),
            members.build(),
            conf.minorityQuorum(),
            EngineQuorum.of(conf),
            Optional.empty());
    String cib =
        "<cib><configuration><nodes>%s</nodes></configuration><status>%s</status></cib>"
            .formatted(nodes, states);
    return new QuorumAfterNodeLoss(engine, count).loss(Services.present(Xml.parse(cib)), lost);
  }
}
