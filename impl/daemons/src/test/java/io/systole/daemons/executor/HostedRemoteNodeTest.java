package io.systole.daemons.executor;

import static io.systole.daemons.executor.HostAndNode.HOUR;
import static io.systole.daemons.executor.HostAndNode.INTERVAL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.daemons.runtime.PlayedRequest;
import io.systole.xml.Element;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The change between a remote node's own executor and the one that its host runs for it. */
class HostedRemoteNodeTest {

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
  void aLossFailsRunningAndUnansweredOrders() throws Exception {
    nodes.connect();
    nodes.order("web", "start");
    nodes.exchange();
    PlayedRequest unanswered = nodes.order("db", "start");

    nodes.lose();

    assertEquals(Element.of("accepted"), unanswered.answer());
    assertEquals(List.of("start 8"), nodes.results("web"));
    assertEquals(List.of("start 8"), nodes.results("db"));
  }

  @Test
  void aLossKeepsAnEpochThatTheNodeHasNotReceived() throws Exception {
    nodes.connect();
    nodes.seeEpoch(2);

    nodes.lose();

    assertEquals("stale-epoch", nodes.order("web", "start").answer().attribute("code", ""));
  }

  @Test
  void aRestartKeepsAnEpochThatTheNodeHasNotReceived() throws Exception {
    nodes.connect();
    nodes.seeEpoch(2);

    nodes.restartHost();

    assertEquals("stale-epoch", nodes.order("web", "start").answer().attribute("code", ""));
  }

  @Test
  void aLossEndsTheWaitForOperations() throws Exception {
    nodes.connect();
    nodes.order("web", "start");
    nodes.exchange();
    PlayedRequest finish = nodes.ask(Element.of("finish"));
    assertThrows(AssertionError.class, finish::answer);

    nodes.lose();

    assertEquals(Element.of("finished"), finish.answer());
  }

  @Test
  void aLostJoinIsNotResumed() throws Exception {
    nodes.connect();
    assertTrue(nodes.connection().dialer().starts());
    nodes.lose();

    nodes.restartHost();

    assertEquals(Optional.empty(), nodes.connection().dialer().join());
    nodes.establish();
    assertFalse(nodes.connection().isLost());
  }

  @Test
  void aDaemonThatIgnoresTheResumedJoinIsDisconnected() throws Exception {
    nodes.connect();
    nodes.restartHost();

    nodes.establish();

    assertTrue(nodes.connection().isLost());
  }

  @Test
  void newsAfterALossAreIgnored() throws Exception {
    nodes.connect();
    nodes.order("web", "start");
    nodes.exchange();
    nodes.lose();
    assertEquals(List.of("start 8"), nodes.results("web"));

    nodes.agents.finish();
    nodes.exchange();

    assertEquals(List.of(), nodes.results("web"));
  }

  @Test
  void aMonitorThatWasOrderedBeforeTheJoinFailsAndDoesNotRecur() throws Exception {
    nodes.orderConnection("start");
    nodes.order("web", "monitor", INTERVAL, "1000");
    nodes.connection().calls.remove();

    nodes.join();
    nodes.host.driver().pass(Duration.ofSeconds(5));

    assertEquals(List.of("monitor 8"), nodes.results("web"));
    assertEquals(List.of(), List.copyOf(nodes.connection().calls));
  }

  @Test
  void aNodeThatDoesNotJoinHasTheWatchesThatWereWantedBefore() {
    nodes.wantWatches("web");
    nodes.orderConnection("start");
    nodes.establish();

    nodes.order("web", "monitor", INTERVAL, HOUR);
    nodes.connection().calls.remove().result().complete(Optional.of(PlayedConnection.ok()));
    nodes.host.driver().settle();

    assertEquals(Set.of("web"), nodes.agents.watches().keySet());
  }

  @Test
  void anImpossibleStateIsDroppedAtTheLoss() throws Exception {
    nodes.connect();
    nodes.run("web", "monitor", INTERVAL, HOUR);
    Element noCallYet = Element.of("received", "transition", "1", "last-call", "0");
    nodes.news.add(
        Element.of(RelayMessages.NEWS).plus(Element.of(RelayMessages.JOURNAL).plus(noCallYet)));
    nodes.exchange();

    nodes.lose();

    assertEquals(1, nodes.host.logged("far has reported an impossible state").size());
    assertFalse(nodes.history().contains("web"), nodes::history);
  }

  @Test
  void anUnknownMessageEndsTheConnection() throws Exception {
    nodes.connect();

    nodes.news.add(Element.of(RelayMessages.NEWS).plus(Element.of("unknown")));
    nodes.exchange();

    assertTrue(nodes.connection().isLost());
  }
}
