package io.systole.daemons.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cluster.corosync.CorosyncConf;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import io.systole.node.config.EngineQuorum;
import io.systole.protocol.watchdog.NodeLossDelays;
import io.systole.protocol.watchdog.WatchdogRefusal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The votes under which watchdogs may fence, and the times that follow from an engine. */
class EngineQuorumTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 1 1     | ''                                                   | none
          1 1       | two_node: 1                                          | two-node
          1 1       | two_node: 0                                          | too-few-votes
          1 1 0     | ''                                                   | too-few-votes
          3         | ''                                                   | too-few-votes
          2 1       | ''                                                   | none
          1 1       | auto_tie_breaker: 1                                  | none
          1 1       | auto_tie_breaker: 1, two_node: 1                     | two-node
          1 1 1 1 1 | last_man_standing: 1                                 | last-man-standing
          1 1 1     | allow_downscale: 1                                   | allow-downscale
          1 1 1     | expected_votes: 1                                    | expected-votes
          1 1 1     | expected_votes: 2                                    | none
          1 1 1     | expected_votes: 0                                    | none
          1 1 1 1   | expected_votes: 3                                    | expected-votes
          2 2 1     | expected_votes: 3                                    | expected-votes
          1 1       | device {, model: net, }                              | qdevice-timeout
          1 1       | device {, model: net, sync_timeout: 15000, }         | qdevice-timeout
          1 1       | device {, model: net, sync_timeout: 14999, }         | none
          1 1       | device {, model: net, votes: 0, sync_timeout: 1000, } | too-few-votes
          """)
  void corosync(String votes, String quorum, String refusal) throws Exception {
    assertEquals(refusal, id(of(votes, quorum).voting().refusal(TIMEOUT)));
  }

  @ParameterizedTest
  @CsvSource({
    "3, 3, false, none",
    "2, 2, true, two-node",
    "2, 2, false, too-few-votes",
    "2, 3, false, too-few-votes",
    "5, 3, false, expected-votes",
  })
  void embedded(int nodes, int expected, boolean twoNode, String refusal) {
    EngineQuorum quorum = EngineQuorum.embedded(nodes, expected, twoNode);
    assertEquals(refusal, id(quorum.voting().refusal(TIMEOUT)));
    assertEquals(Duration.ofMillis(42_500), quorum.times().resetTime(TIMEOUT));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 1 1   | ''                      | 2 | none
          1 1 1   | ''                      | 1 | expected-votes
          1 1 1 1 | ''                      | 2 | expected-votes
          1 1 1 1 | auto_tie_breaker: 1     | 2 | none
          3 1 1   | ''                      | 1 | none
          1 1     | device {, model: net, } | 1 | none
          """)
  void aRunningEngineMayCountDifferently(String votes, String quorum, int needed, String refusal)
      throws Exception {
    NodeName node = new NodeName("n1");
    ImmutableSortedSet<NodeName> alone = ImmutableSortedSet.of(node);
    View view = new View(new ViewId(1, node), alone, alone, needed, true);
    assertEquals(refusal, id(of(votes, quorum).voting().refusal(view)));
  }

  /** Three nodes with the default token stall for 8030 ms. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                                          | 15 | 7500  | 38500
          ''                                          | 5  | 5530  | 16530
          device {, model: net, sync_timeout: 10000, } | 15 | 10530 | 51530
          """)
  void times(String quorum, int seconds, long lease, long resetTime) throws Exception {
    NodeLossDelays times = of("1 1 1", quorum).times();
    assertEquals(lease, times.lease(Duration.ofSeconds(seconds)).toMillis());
    assertEquals(resetTime, times.resetTime(Duration.ofSeconds(seconds)).toMillis());
  }

  @ParameterizedTest
  @EnumSource
  void theManualNamesEachRefusal(WatchdogRefusal refusal) throws Exception {
    String page = Files.readString(Path.of("../../docs/operate/watchdog.md"));
    assertTrue(page.contains("| `" + refusal.id() + "` |"), refusal::id);
  }

  private static String id(Optional<WatchdogRefusal> refusal) {
    return refusal.map(WatchdogRefusal::id).orElse("none");
  }

  /** A comma ends a line. */
  private static EngineQuorum of(String votes, String quorum) throws Exception {
    StringBuilder text = new StringBuilder("quorum {," + quorum + ",},nodelist {");
    int id = 0;
    for (String vote : Splitter.on(' ').split(votes)) {
      text.append(",node {,nodeid: ").append(++id);
      text.append(vote.equals("1") ? "" : ",quorum_votes: " + vote).append(",}");
    }
    return EngineQuorum.of(CorosyncConf.parse((text + ",}").replace(',', '\n')));
  }
}
