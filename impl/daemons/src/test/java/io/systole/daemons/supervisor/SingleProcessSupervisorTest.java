package io.systole.daemons.supervisor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import io.systole.daemons.runtime.ManualNode;
import io.systole.daemons.runtime.PlayedRole;
import io.systole.daemons.runtime.RoleException;
import io.systole.testing.roles.NodeSettings;
import io.systole.xml.Element;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The stand-in for the supervisor where all roles share one process. */
class SingleProcessSupervisorTest {

  private final List<NodeStopReason> endings = new ArrayList<>();
  private final SingleProcessSupervisor role =
      new SingleProcessSupervisor(ImmutableList.of("cib", "controller"), endings::add);

  @TempDir private Path folder;

  private ManualNode node;
  private PlayedRole controller;

  @BeforeEach
  void prepare() throws Exception {
    Files.createFile(folder.resolve("trigger"));
    node =
        new ManualNode(
            folder,
            NodeSettings.engine(1)
                + "<supervision shutdown-escalation='60s' restart-trigger='trigger'/>");
    controller = node.played("controller");
  }

  @Test
  void itAnswersAsASupervisorDoes() throws Exception {
    start();

    Element report = node.ask(role, Element.of("supervisor-state")).answer();

    assertEquals("supervisor", role.name());
    assertEquals("up", report.attribute("phase", ""));
    assertEquals(
        List.of("cib", "controller"),
        report.children().stream().map(one -> one.attribute("name", "")).toList());
    assertEquals(
        "unknown-request", node.ask(role, Element.of("other")).answer().attribute("code", ""));
    role.stop();
    assertEquals(0, controller.connections());
  }

  @Test
  void aStopAsksTheControllerOnceAndWaitsForIt() throws Exception {
    start();
    assertEquals(Element.of("stopping"), node.ask(role, Element.of("stop")).answer());
    node.ask(role, Element.of("stop"));
    assertEquals(List.of(), endings);
    assertEquals(1, controller.asked("leave"));
    assertEquals(
        "leaving", node.ask(role, Element.of("supervisor-state")).answer().attribute("phase", ""));

    controller.answers("leave", Element.of("left"));
    node.driver().settle();

    assertEquals(List.of(NodeStopReason.STOP), endings);
  }

  @Test
  void aControllerThatComesBackIsAskedAgainUntilTheEscalation() throws Exception {
    start();
    role.askStop();
    node.driver().settle();
    controller.vanish();
    controller.comeBack();

    node.driver().pass(Duration.ofSeconds(59));
    assertEquals(2, controller.asked("leave"));
    assertEquals(1, node.logged("WARNING the controller did not leave").size());
    assertEquals(List.of(), endings);

    node.driver().pass(Duration.ofSeconds(1));
    assertEquals(List.of(NodeStopReason.STOP), endings);
  }

  @Test
  void aForcedStopEndsAtOnce() throws Exception {
    start();

    node.ask(role, Element.of("stop", "force", "true"));

    assertEquals(List.of(NodeStopReason.STOP), endings);
  }

  @Test
  void aStopBeforeTheStartIsNotLost() throws Exception {
    role.askStop();
    start();

    assertEquals(List.of(NodeStopReason.STOP), endings);
  }

  @ParameterizedTest
  @CsvSource({"stop, ''", "panic, b"})
  void aFencedNodeEndsAndRestartsTheMachineOnlyInPanic(String reaction, String written)
      throws Exception {
    start();

    controller.publish(Element.of("own-fencing", "reaction", reaction, "reason", "n2 fenced n1"));
    node.driver().settle();

    assertEquals(List.of(NodeStopReason.FENCED), endings);
    assertEquals(written, Files.readString(folder.resolve("trigger")));
    assertEquals(1, node.logged("SEVERE n2 fenced n1, but it runs").size());
  }

  @Test
  void aWatchdogIsRefused() throws Exception {
    node = new ManualNode(folder, NodeSettings.engine(3) + "<supervision watchdog='device'/>");

    RoleException refusal = assertThrows(RoleException.class, this::start);

    assertTrue(String.valueOf(refusal.getMessage()).startsWith("a watchdog needs a supervisor"));
  }

  private void start() throws RoleException {
    role.start(node);
    node.driver().settle();
  }
}
