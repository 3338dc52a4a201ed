package io.systole.daemons.executor;

import static io.systole.daemons.executor.HostAndNode.HOUR;
import static io.systole.daemons.executor.HostAndNode.INTERVAL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.node.secrets.Secrets;
import io.systole.xml.Element;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The executor of a remote node, as hosts join it, resume it and leave it. */
class RemoteJoinTest {

  @TempDir private Path folder;

  private HostAndNode nodes;

  @BeforeEach
  void start() throws Exception {
    nodes = new HostAndNode(folder);
  }

  @AfterEach
  void stop() {
    nodes.close();
  }

  @Test
  void monitorsGoOnForFiveMinutesWithoutAHost() throws Exception {
    nodes.connect();
    nodes.run("web", "monitor", INTERVAL, "1000");
    nodes.restartHost();
    assertFalse(nodes.executor().hasJoinedHost());
    Element resume = nodes.connection().dialer().join().orElseThrow();
    assertFalse(nodes.executor().accepts(resume.with(RelayMessages.HOST, "n2")));

    nodes.far.driver().pass(Duration.ofMinutes(5).minusMillis(1));
    assertEquals(List.of("web monitor"), nodes.agents.running());
    nodes.far.driver().pass(Duration.ofMillis(1));

    assertEquals(List.of(), nodes.agents.running());
    assertFalse(nodes.executor().accepts(resume));
  }

  @Test
  void aResumedJoinHasNoTimeLimit() throws Exception {
    nodes.connect();
    nodes.run("web", "monitor", INTERVAL, "1000");
    nodes.restartHost();
    nodes.join();

    nodes.far.driver().pass(Duration.ofMinutes(5));

    assertEquals(List.of("web monitor"), nodes.agents.running());
  }

  @Test
  void aResumedJoinWithdrawsTheOrdersOfEarlierEpochsAtOnce() throws Exception {
    nodes.connect();
    nodes.order("web", "start");
    nodes.order("web", "promote");
    nodes.exchange();
    nodes.seeEpoch(2);
    nodes.restartHost();

    nodes.executor().join(nodes.connection().dialer().join().orElseThrow(), _ -> {});
    nodes.agents.finish();

    assertEquals(List.of(), nodes.agents.running());
  }

  @Test
  void unsentNewsEndWithTheirConnection() throws Exception {
    nodes.connect();
    nodes.order("web", "start");
    nodes.executor().received(nodes.connection().sent.remove());

    nodes.executor().disconnected();
    nodes.far.driver().settle();

    assertEquals(List.of(), List.copyOf(nodes.news));
  }

  @Test
  void aNewHostInheritsNeitherSecretsNorWatches() throws Exception {
    Secrets.of(nodes.host.configuration()).set("web", "word", "first");
    nodes.wantWatches("db");
    nodes.connect();
    nodes.run("web", "monitor", "word", Secrets.ELSEWHERE);
    nodes.order("web", "monitor", "word", Secrets.ELSEWHERE);
    nodes.order("db", "monitor", INTERVAL, HOUR);

    nodes.executor().join(RelayMessages.join(new NodeName("n2"), epoch(), 0), _ -> {});
    nodes.toNode();

    assertEquals(List.of("db monitor"), nodes.agents.running());
    nodes.agents.finish();
    assertEquals(Set.of(), nodes.agents.watches().keySet());
  }

  @Test
  void theHostKnowsEachWatchAndItsSubject() throws Exception {
    nodes.wantWatches("db", "web");
    nodes.connect();
    nodes.run("db", "monitor", INTERVAL, HOUR);
    nodes.run("web", "monitor", INTERVAL, HOUR);
    assertEquals(List.of("db=", "web="), nodes.watches("db", "web"));

    nodes.agents.watchOf("web").watching("process 7");
    nodes.far.driver().settle();
    assertEquals(1, nodes.news.element().children().size());
    nodes.exchange();
    assertEquals(List.of("web=process 7"), nodes.watches("web"));

    nodes.wantWatches("web");
    nodes.exchange();
    assertEquals(List.of("web=process 7"), nodes.watches("db", "web"));
    assertEquals(Set.of("web"), nodes.agents.watches().keySet());
  }

  @Test
  void aHostThatResumesReceivesTheWatches() throws Exception {
    nodes.wantWatches("web");
    nodes.connect();
    nodes.run("web", "monitor", INTERVAL, HOUR);
    nodes.restartHost();
    nodes.wantWatches("web");

    nodes.join();

    assertEquals(List.of("web="), nodes.watches("web"));
  }

  @Test
  void theEndOfAWatchedProcessRunsTheMonitor() throws Exception {
    nodes.wantWatches("web");
    nodes.connect();
    nodes.run("web", "monitor", INTERVAL, HOUR);

    nodes.agents.watchOf("web").ended("process 7 has ended");

    assertEquals(List.of("web monitor"), nodes.agents.running());
  }

  @Test
  void aCloseKillsTheAgentsAndSendsNothingMore() throws Exception {
    nodes.connect();
    nodes.order("web", "start");
    nodes.executor().received(nodes.connection().sent.remove());

    nodes.restartNode();

    assertEquals(List.of(), nodes.agents.running());
    assertEquals(List.of(), List.copyOf(nodes.news));
  }

  private static Epoch epoch() {
    return new Epoch(1, new NodeName("node1"));
  }
}
