package io.systole.daemons.fencer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import io.systole.cluster.ClusterEngine;
import io.systole.daemons.runtime.EpochMessage;
import io.systole.ipc.IpcException;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.testing.roles.MemoryCluster;
import io.systole.testing.roles.RoleNode;
import io.systole.testing.roles.Timeouts;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three fencers with real sockets and a real agent that kills a real process. */
class FencerRoleTest {

  /** Kills the process whose number is in the file {@code pids}/NODE. */
  private static final String AGENT =
      """
      #!/bin/sh
      if [ "$1" = "-o" ]; then
        echo '<resource-agent name="fence_kill"><parameters>'
        echo '<parameter name="plug"/></parameters><actions>'
        for a in off list metadata; do echo "<action name=\\"$a\\"/>"; done
        echo '</actions></resource-agent>'
        exit 0
      fi
      while read -r line; do
        case "$line" in
          action=*) action="${line#action=}" ;;
          plug=*) plug="${line#plug=}" ;;
          pids=*) pids="${line#pids=}" ;;
          broken=*) broken=yes ;;
          silent=*) exec sleep 600 ;;
        esac
      done
      if [ -n "$broken" ]; then echo "no route to device" >&2; exit 1; fi
      case "$action" in
        list) ls "$pids" ;;
        off) kill -9 "$(cat "$pids/$plug")" ;;
        *) exit 1 ;;
      esac
      """;

  @TempDir private Path folder;

  private final MemoryCluster bus = new MemoryCluster();
  private Process victim;
  private RoleNode n1;
  private RoleNode n2;
  private RoleNode n3;

  @BeforeEach
  void start() throws Exception {
    Path agents = Files.createDirectories(folder.resolve("agents"));
    Path agent = Files.writeString(agents.resolve("fence_kill"), AGENT);
    Files.setPosixFilePermissions(agent, PosixFilePermissions.fromString("rwxr-xr-x"));
    victim = new ProcessBuilder("sleep", "3600").start();
    Path pids = Files.createDirectories(folder.resolve("pids"));
    Files.writeString(pids.resolve("victim"), Long.toString(victim.pid()));
    n1 = RoleNode.in(folder, "n1", bus).start(FencerRole::new);
    n2 = RoleNode.in(folder, "n2", bus).start(FencerRole::new);
    n3 = RoleNode.in(folder, "n3", bus).start(FencerRole::new);
  }

  @AfterEach
  void stop() {
    n1.close();
    n2.close();
    n3.close();
    victim.destroyForcibly();
  }

  @Test
  void peerWithTheDeviceFencesAndAllHearOfIt() throws Exception {
    configure(n2, "<param name='pcmk_host_list' value='victim'/>");
    n3.ask(Element.of("subscribe"));
    Element fenced = n1.ask(fence("off"));
    assertEquals("ok", fenced.attribute("status", ""), fenced.toString());
    assertEquals("n2", fenced.attribute("executor", ""));
    assertEquals("n1", fenced.attribute("client-node", ""));
    assertTrue(
        victim.waitFor(Timeouts.HANG_SECONDS, TimeUnit.SECONDS), "the process was not killed");
    assertEquals(fenced, n3.event("fenced"));
    Element history = n3.ask(Element.of("fence-history"));
    assertEquals(fenced, history.children().getLast());
  }

  @Test
  void eachFencerReportsTheAgeOfAValidFencingUntilItIsCleared() throws Exception {
    configure(n2, "<param name='pcmk_host_list' value='victim'/>");
    n3.ask(Element.of("subscribe"));
    assertEquals("ok", n1.ask(fence("off")).attribute("status", ""));
    Element _ = n3.event("fenced");
    Element age = n3.ask(Element.of("valid-fencings")).children().getFirst();
    assertEquals("victim", age.attribute("target", ""));
    assertEquals("false", age.attribute("returned", ""));
    assertTrue(
        Long.parseLong(age.attribute("began-millis", ""))
            > Long.parseLong(age.attribute("ended-millis", "")));
    n3.ask(Element.of("clear-fence-history"));
    assertTrue(n3.ask(Element.of("valid-fencings")).children().isEmpty());
  }

  @Test
  void rebootIsOffWhereTheAgentCannotRebootAndHostsAreAskedFor() throws Exception {
    configure(n3, "");
    Element fenced = n1.ask(fence("reboot"));
    assertEquals("ok", fenced.attribute("status", ""), fenced.toString());
    assertTrue(
        victim.waitFor(Timeouts.HANG_SECONDS, TimeUnit.SECONDS), "the process was not killed");
  }

  @Test
  void portIsMapped() throws Exception {
    Path pids = folder.resolve("pids");
    Files.move(pids.resolve("victim"), pids.resolve("7"));
    configure(n1, "<param name='pcmk_host_map' value='victim:7'/>");
    assertEquals("ok", n2.ask(fence("off")).attribute("status", ""));
    assertTrue(
        victim.waitFor(Timeouts.HANG_SECONDS, TimeUnit.SECONDS), "the process was not killed");
  }

  @Test
  void failureIsToldWithItsReason() throws Exception {
    configure(
        n2, "<param name='pcmk_host_list' value='victim'/><param name='broken' value='yes'/>");
    Element fenced = n1.ask(fence("off"));
    assertEquals("failed", fenced.attribute("status", ""), fenced.toString());
    assertTrue(fenced.attribute("reason", "").contains("no route to device"), fenced.toString());
    assertTrue(victim.isAlive());
  }

  @Test
  @Tag("slow")
  void anAgentThatDoesNotEndHasFailed() throws Exception {
    List.of(n1, n2, n3).forEach(node -> node.timers().useClock());
    configure(
        n2,
        "<param name='pcmk_host_list' value='victim'/><param name='silent' value='yes'/>"
            + "<param name='pcmk_off_timeout' value='1s'/>");
    assertEquals("failed", n1.ask(fence("off")).attribute("status", ""));
  }

  @Test
  void aDeviceThatTellsNoStatusIsNotUsed() throws Exception {
    configure(n2, "<param name='pcmk_host_check' value='status'/>");
    assertEquals("failed", n1.ask(fence("off")).attribute("status", ""));
    assertTrue(victim.isAlive());
  }

  @Test
  void aDelayedRequestIsOvertaken() throws Exception {
    configure(n1, "<param name='pcmk_host_list' value='victim'/>");
    var _ = n1.askAsync(fence("off").with("delay-millis", "3600000"));
    n1.ask(fence("off").with("target", "other"));
    assertEquals(
        List.of(),
        n1.ask(Element.of("fence-history")).children().stream()
            .filter(operation -> operation.attribute("target", "").equals("victim"))
            .toList());
  }

  @Test
  void anEarlyFencingDoesNotRepeatAnother() throws Exception {
    configure(n1, "<param name='pcmk_host_list' value='victim'/>");
    Element early = fence("off").with("early", "true").with("epoch", "2").with("coordinator", "n1");
    assertEquals("ok", n1.ask(early).attribute("status", ""));
    assertEquals(
        "other-fencing", assertThrows(IpcException.class, () -> n1.ask(early)).error().code());
  }

  /** The device has reported a success, and the node runs on. */
  @Test
  void aNodeHearsOfItsFencingWhenItIsBack() throws Exception {
    Path pids = folder.resolve("pids");
    Files.move(pids.resolve("victim"), pids.resolve("n3"));
    configure(n1, "<param name='pcmk_host_list' value='n3'/>");
    n3.ask(Element.of("subscribe"));
    bus.part(new NodeName("n3"));
    Element order = fence("off").with("target", "n3").with("epoch", "3").with("coordinator", "n1");
    Element fenced = n1.ask(order);
    assertEquals("ok", fenced.attribute("status", ""));
    bus.part();
    assertEquals(fenced, n3.event("fenced"));
  }

  @Test
  void anEpochOfTheGroupReachesTheFencer() throws Exception {
    met();
    Element epoch = EpochMessage.of(new Epoch(5, new NodeName("n2")));
    ClusterEngine.Group dc =
        bus.engine(new NodeName("dc")).join(EpochMessage.GROUP, MemoryCluster.DEAF);
    n1.askUntil(
        Element.of("fence-history"),
        history -> {
          dc.multicast(epoch);
          return history.attribute("epoch", "").equals("5");
        });
    Element order = fence("off").with("epoch", "4").with("coordinator", "n1");
    assertEquals(
        "stale-epoch", assertThrows(IpcException.class, () -> n1.ask(order)).error().code());
  }

  @Test
  void aFencerThatIsPutOutOfItsGroupEnds() throws Exception {
    bus.putOut(new NodeName("n1"), "fencing");
    assertTrue(n1.failures().next().toString().contains("cut off"));
  }

  @Test
  void nobodyHasADevice() throws Exception {
    met();
    Element fenced = n1.ask(fence("off"));
    assertEquals("failed", fenced.attribute("status", ""));
    assertTrue(fenced.attribute("reason", "").contains("no peer has a device"));
    assertTrue(victim.isAlive());
  }

  @Test
  void restartedFencerLearnsTheHistoryAndHarmsNothing() throws Exception {
    configure(
        n2, "<param name='pcmk_host_list' value='victim'/><param name='broken' value='yes'/>");
    Element fenced = n1.ask(fence("off"));
    n2.restart();
    Element history = n2.askUntil(Element.of("fence-history"), h -> !h.children().isEmpty());
    assertEquals(fenced, history.children().getLast());
    assertTrue(victim.isAlive());
  }

  /** The target has two supplies, and only one can be switched. */
  @Test
  void restartedFencerWaitsForTheLevels() throws Exception {
    configure(n2, "<param name='pcmk_host_list' value='victim'/>");
    n1.restart();
    askPeer(Element.of("fence-devices", "node", "n2"));
    n1.askUntil(Element.of("fence-history"), history -> !history.children().isEmpty());
    CompletableFuture<Element> fenced = n1.askAsync(fence("off"));
    for (int round = 0; round < 4; round++) {
      askPeer(Element.of("fence-devices", "node", "n2"));
    }
    n1.ask(
        Xml.parse(
            "<devices epoch='2' coordinator='n1'>"
                + "<level target='victim' index='1' devices='other,kill'/></devices>"));
    assertEquals("failed", Timeouts.await(fenced).attribute("status", ""));
    assertTrue(victim.isAlive());
  }

  @Test
  void replacedCoordinatorIsRefused() throws Exception {
    met();
    configure(n1, "");
    Element old =
        Xml.parse(
            "<devices epoch='1' coordinator='n2'><device id='d' agent='fence_kill'/></devices>");
    IpcException refused = assertThrows(IpcException.class, () -> n1.ask(old));
    assertEquals("stale-epoch", refused.error().code());
    Element order = fence("off").with("epoch", "1").with("coordinator", "n2");
    assertEquals(
        "stale-epoch", assertThrows(IpcException.class, () -> n1.ask(order)).error().code());
  }

  @Test
  void nonsenseIsRefusedAndTheFencerGoesOn() throws Exception {
    for (String text :
        new String[] {
          "<fence target='victim' action='melt'/>",
          "<fence target='' action='off'/>",
          "<fence target='victim' action='off' timeout-millis='soon'/>",
          "<fence target='victim' action='off' timeout-millis='0'/>",
          "<devices/>",
          "<devices epoch='2' coordinator='n1'><device id='d'/></devices>"
        }) {
      IpcException refused = assertThrows(IpcException.class, () -> n1.ask(Xml.parse(text)));
      assertEquals("bad-request", refused.error().code(), text);
    }
    assertFalse(n1.ask(Element.of("fence-history")).has("error"));
  }

  @Test
  void deviceWithAMistakeIsLeftOut() throws Exception {
    n1.ask(
        Xml.parse(
            "<devices epoch='2' coordinator='n1'><device id='d' agent='fence_kill'><param"
                + " name='pcmk_host_map' value='victim'/></device><device id='e'"
                + " agent='fence_kill'/></devices>"));
    assertEquals(ImmutableList.of("e"), devices(n1));
  }

  @Test
  void deviceOfAnotherNodeIsTestedAndNotUsed() throws Exception {
    configure(n2, "<param name='pcmk_host_list' value='victim'/>");
    Element known = askPeer(Element.of("fence-devices", "target", "victim", "node", "n2"));
    assertEquals("kill", known.children("fence-device").getFirst().id());
    Element tested =
        askPeer(Element.of("test-device", "device", "kill", "action", "list", "node", "n2"));
    assertEquals("ok", tested.attribute("status", ""), tested.toString());
    assertEquals("victim", tested.child("output").orElseThrow().text().strip());
    Element off = Element.of("test-device", "device", "kill", "action", "off", "target", "victim");
    assertEquals(
        "bad-request",
        assertThrows(IpcException.class, () -> n1.ask(off.with("node", "n2"))).error().code());
    assertTrue(victim.isAlive());
  }

  @Test
  void deviceThatIsRegisteredByHandLastsUntilTheNextConfiguration() throws Exception {
    configure(n1, "<param name='pcmk_host_list' value='victim'/>");
    Element spare = Element.of("device", "id", "spare", "agent", "fence_kill");
    n1.ask(Element.of("register-devices").plus(spare));
    assertEquals(ImmutableList.of("kill", "spare"), devices(n1));
    n1.ask(Element.of("deregister-devices").plus(Element.of("device", "id", "kill")));
    assertEquals(ImmutableList.of("spare"), devices(n1));
    configure(n1, "<param name='pcmk_host_list' value='victim'/>");
    assertEquals(ImmutableList.of("kill"), devices(n1));
  }

  @Test
  void aLevelThatIsRegisteredTwiceHasTheDevicesOfBoth() throws Exception {
    configure(n1, "<param name='pcmk_host_list' value='victim'/>");
    Element level = Element.of("level", "target", "victim", "index", "1");
    for (String devices : ImmutableList.of("kill", "other", "kill")) {
      n1.ask(Element.of("register-devices").plus(level.with("devices", devices)));
    }
    assertEquals(
        ImmutableList.of(Element.of("fence-level", "devices", "kill,other")),
        n1.ask(Element.of("fence-devices", "target", "victim")).children("fence-level"));
  }

  /** The originator has to outlive the operation. */
  @Test
  void aPeerOriginatesTheFencingThatANodeRequestsForItself() throws Exception {
    Path pids = folder.resolve("pids");
    Files.move(pids.resolve("victim"), pids.resolve("n1"));
    configure(n3, "<param name='pcmk_host_list' value='n1'/>");
    askPeer(Element.of("fence-devices", "node", "n2"));
    Element fenced = n1.ask(fence("off").with("target", "n1"));
    assertEquals("ok", fenced.attribute("status", ""), fenced.toString());
    assertEquals("n2", fenced.attribute("client-node", ""));
    assertTrue(fenced.attribute("client", "").endsWith(" on n1"), fenced.toString());
  }

  @Test
  void aNodeOriginatesItsOwnFencingIfThePeerRefuses() throws Exception {
    Path pids = folder.resolve("pids");
    Files.move(pids.resolve("victim"), pids.resolve("n1"));
    configure(n3, "<param name='pcmk_host_list' value='n1'/>");
    askPeer(Element.of("fence-devices", "node", "n2"));
    n2.ask(Element.of("devices", "epoch", "3", "coordinator", "n2"));
    Element order = fence("off").with("target", "n1").with("epoch", "2").with("coordinator", "n1");
    assertEquals("n1", n1.ask(order).attribute("client-node", ""));
  }

  @Test
  void clearedHistoryIsHiddenOnAllNodes() throws Exception {
    met();
    askPeer(Element.of("fence-devices", "node", "n2"));
    n1.ask(Element.of("clear-fence-history", "target", "nobody"));
    for (RoleNode node : ImmutableList.of(n1, n2, n3)) {
      node.askUntil(Element.of("fence-history"), history -> history.children().isEmpty());
    }
    assertEquals("failed", n2.ask(fence("off")).attribute("status", ""));
    n1.askUntil(Element.of("fence-history"), history -> history.children().size() == 1);
  }

  private static ImmutableList<String> devices(RoleNode node) throws IpcException {
    return node.ask(Element.of("fence-devices")).children("fence-device").stream()
        .map(Element::id)
        .collect(ImmutableList.toImmutableList());
  }

  /** Asks n2 by way of n1, which may have to meet it first. */
  private Element askPeer(Element question) throws IpcException {
    return Timeouts.until(() -> answerOfPeer(question), Optional::isPresent).orElseThrow();
  }

  private Optional<Element> answerOfPeer(Element question) throws IpcException {
    try {
      return Optional.of(n1.ask(question));
    } catch (IpcException e) {
      if (!e.error().code().equals("no-such-node")) {
        throw e;
      }
      return Optional.empty();
    }
  }

  private void configure(RoleNode node, String parameters) throws IpcException, XmlException {
    met();
    node.ask(
        Xml.parse(
            "<devices epoch='2' coordinator='n1'><device id='kill' agent='fence_kill'>"
                + "<param name='pids' value='"
                + folder.resolve("pids")
                + "'/>"
                + parameters
                + "</device></devices>"));
  }

  /** Waits until each fencer knows of an operation of each other one, so that all have met. */
  private void met() throws IpcException {
    ImmutableList<RoleNode> all = ImmutableList.of(n1, n2, n3);
    for (RoleNode node : all) {
      node.ask(Element.of("devices", "epoch", "2", "coordinator", "n1"));
    }
    for (RoleNode node : all) {
      Element probe = Element.of("fence", "target", "nobody", "action", "on");
      String id = node.ask(probe).id();
      for (RoleNode other : all) {
        other.askUntil(
            Element.of("fence-history"),
            history ->
                history.children().stream()
                    .anyMatch(
                        o -> o.id().equals(id) && !o.attribute("status", "").equals("pending")));
      }
    }
  }

  private static Element fence(String action) {
    return Element.of("fence", "target", "victim", "action", action)
        .with("timeout-millis", Long.toString(Timeouts.HANG_SECONDS * 1000));
  }
}
