package io.systole.daemons.executor;

import static io.systole.daemons.executor.HostAndNode.HOUR;
import static io.systole.daemons.executor.HostAndNode.INTERVAL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.agents.AgentCall;
import io.systole.daemons.runtime.PlayedRequest;
import io.systole.node.secrets.Secrets;
import io.systole.xml.Element;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The requests that a host passes to a joined node, and its copy of that node's journal. */
class RemoteRelayCopyTest {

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
  void anOrderIsAnsweredByTheNodeAndItsResultIsLogged() throws Exception {
    nodes.connect();
    PlayedRequest start = nodes.order("web", "start");
    assertThrows(AssertionError.class, start::answer);

    nodes.exchange();
    assertEquals(Element.of("accepted"), start.answer());
    nodes.agents.finish();
    nodes.exchange();

    assertEquals(List.of("start 0"), nodes.results("web"));
    assertEquals(1, nodes.host.logged("far: web_start_0: rc 0").size());
    assertTrue(nodes.history().contains("web_last_0"), nodes::history);
  }

  @Test
  void theHostRefusesAMalformedOrStaleEpochItself() throws Exception {
    nodes.connect();
    nodes.seeEpoch(2);
    nodes.exchange();

    assertEquals("bad-request", code(nodes.ask(nodes.request("web", "start").with("epoch", "x"))));
    assertEquals("stale-epoch", code(nodes.order("web", "start")));
    assertEquals(List.of(), sent());
  }

  @Test
  void anEpochIsSentOnce() throws Exception {
    nodes.connect();

    nodes.seeEpoch(2);
    nodes.seeEpoch(2);

    assertEquals(List.of(RelayMessages.EPOCH), sent());
  }

  @Test
  void ordersWaitForTheJoinUnlessANewEpochWithdrawsThem() throws Exception {
    nodes.connect();
    nodes.restartHost();
    PlayedRequest old = nodes.order("web", "start");
    PlayedRequest current = nodes.ask(nodes.request("db", "start").with("epoch", "2"));
    assertTrue(nodes.history().contains("web_pending_start_0"), nodes::history);

    nodes.seeEpoch(2);

    assertEquals("stale-epoch", code(old));
    assertFalse(nodes.history().contains("web"), nodes::history);
    assertEquals(List.of(), sent());
    nodes.join();
    assertEquals(Element.of("accepted"), current.answer());
    assertEquals(List.of("db start"), nodes.agents.running());
  }

  @Test
  void anEpochThatComesDuringTheJoinReachesTheNode() throws Exception {
    nodes.connect();
    nodes.order("web", "start");
    nodes.order("web", "promote");
    nodes.exchange();
    nodes.restartHost();

    nodes.seeEpoch(2);
    nodes.join();

    assertEquals(List.of("promote 1"), nodes.results("web"));
  }

  @Test
  void anOrderThatWasLostInARestartStaysCancelled() throws Exception {
    nodes.connect();
    Element start = nodes.request("web", "start");
    nodes.ask(start);
    nodes.restartHost();
    assertTrue(nodes.history().contains("web_pending_start_0"), nodes::history);
    nodes.join();
    assertEquals(List.of("start 1"), nodes.results("web"));

    assertEquals(Element.of("accepted"), nodes.ask(start).answer());

    assertEquals(List.of("start 1"), nodes.results("web"));
    assertEquals(List.of(), sent());
  }

  @Test
  void newsOfAResourceDoNotEraseItsOrderThatIsOnTheWay() throws Exception {
    nodes.connect();
    nodes.order("web", "start");
    nodes.exchange();
    nodes.order("web", "promote");
    nodes.connection().sent.clear();
    nodes.agents.finish();
    nodes.exchange();

    nodes.restartHost();

    assertTrue(nodes.history().contains("web_pending_promote_0"), nodes::history);
  }

  @Test
  void aMonitorThatIsOnTheWayIsNotRecorded() throws Exception {
    nodes.connect();

    nodes.order("web", "monitor");

    assertFalse(Files.readString(copy().resolve(ExecutorJournalFile.JOURNAL)).contains("\"web\""));
  }

  @Test
  void aJoinReplacesTheClaimsOfTheCopy() throws Exception {
    nodes.connect();
    nodes.run("web", "start");
    nodes.order("web", "stop");
    nodes.order("web", "delete");
    List<Element> orders = List.copyOf(nodes.connection().sent);
    nodes.executor().received(orders.getFirst());
    nodes.agents.finish();
    nodes.executor().received(orders.getLast());

    nodes.restartHost();
    nodes.join();

    assertFalse(nodes.history().contains("web"), nodes::history);
  }

  @Test
  void withoutAJournalNothingIsStartedButAStopPasses() throws Exception {
    Files.createDirectories(copy().resolve("journal.new"));
    nodes.connect();

    assertEquals("no-journal", code(nodes.order("web", "start")));
    assertFalse(nodes.history().contains("web"), nodes::history);
    nodes.run("web", "stop");
  }

  @Test
  void aSecretIsSentAgainAfterARestartAndNotAfterALoss() throws Exception {
    Secrets secrets = Secrets.of(nodes.host.configuration());
    secrets.set("web", "word", "first");
    nodes.connect();
    AgentCall first = nodes.run("web", "monitor", INTERVAL, "1000", "word", Secrets.ELSEWHERE);
    assertEquals("first", first.parameters().get("word"));

    secrets.set("web", "word", "second");
    nodes.restartHost();
    nodes.join();
    nodes.far.driver().pass(Duration.ofSeconds(1));
    assertEquals("second", nodes.agents.finish().parameters().get("word"));

    nodes.lose();
    secrets.set("web", "word", "third");
    nodes.host.driver().pass(Duration.ofSeconds(1));
    assertEquals(List.of(), sent());
  }

  @Test
  void aNodeWithWorkIsPokedWithItsShortestTimeout() throws Exception {
    nodes.connect();
    assertEquals(List.of(), pokesOfHalfAMinute());

    nodes.run("web", "monitor", INTERVAL, HOUR, "CRM_meta_timeout", "50000");
    assertEquals(List.of(Duration.ofSeconds(60)), pokesOfHalfAMinute());

    nodes.order("db", "monitor", "CRM_meta_timeout", "5000");
    assertEquals(List.of(Duration.ofSeconds(15)), pokesOfHalfAMinute());
  }

  @Test
  void aNodeIsNotPokedBeforeItsJoinOrAfterItsLoss() throws Exception {
    nodes.connect();
    nodes.run("web", "monitor", INTERVAL, HOUR);

    nodes.restartHost();
    assertEquals(List.of(), pokesOfHalfAMinute());

    nodes.join();
    nodes.lose();
    assertEquals(List.of(), pokesOfHalfAMinute());
  }

  private List<Duration> pokesOfHalfAMinute() {
    nodes.connection().pokes.clear();
    nodes.host.driver().pass(Duration.ofSeconds(30));
    return nodes.connection().pokes;
  }

  private Path copy() {
    return folder.resolve("host/run/executor/remote-far");
  }

  private List<String> sent() {
    return nodes.connection().sent.stream().map(Element::name).toList();
  }

  private static String code(PlayedRequest request) {
    return request.answer().attribute("code", "");
  }
}
