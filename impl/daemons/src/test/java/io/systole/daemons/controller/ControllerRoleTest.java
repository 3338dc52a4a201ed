package io.systole.daemons.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.Cib;
import io.systole.ipc.IpcException;
import io.systole.kernel.NodeName;
import io.systole.testing.roles.MemoryCluster;
import io.systole.testing.roles.RoleNode;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A controller at its socket and in its groups; the test plays the node's other daemons. */
class ControllerRoleTest {

  private static final NodeName SELF = new NodeName("n1");

  private final MemoryCluster bus = new MemoryCluster();
  @TempDir private Path folder;
  private RoleNode node;

  @BeforeEach
  void start() throws Exception {
    node = RoleNode.in(folder, SELF.value(), bus).start(ControllerRole::new);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void subscribersHearOfTheNodesOwnFencingAlsoIfTheyComeLate() throws Exception {
    node.ask(Element.of("subscribe"));
    try (PlayedDaemon executor = play("executor")) {
      executor.answer("subscribe", Element.of("subscribed"));
      executor.answer(
          "history",
          Xml.parse(
              "<lrm_resources><lrm_resource id='a'><lrm_rsc_op id='a_last_0' operation='start'"
                  + " rc-code='0' op-status='0'/></lrm_resource></lrm_resources>"));
    }
    try (PlayedDaemon executor = play("executor");
        PlayedDaemon fencer = play("fencer")) {
      // The controller connects again only after it has taken the history.
      executor.asked("subscribe");
      fencer.answer("subscribe", Element.of("subscribed"));
      fencer.tell(Element.of("fenced", "target", "n1", "action", "off", "status", "ok"));
      Element told = node.event("own-fencing");
      assertEquals("stop", told.attribute("reaction", ""));
      node.ask(Element.of("subscribe"));
      assertEquals(told, node.event("own-fencing"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"controller", "epoch"})
  void aControllerThatIsPutOutOfAGroupEnds(String group) throws Exception {
    try (PlayedDaemon cib = play("cib");
        PlayedDaemon executor = play("executor")) {
      executor.answer("subscribe", Element.of("subscribed"));
      executor.answer("history", Element.of("lrm_resources"));
      cib.answer("subscribe", Cib.empty().root());
      cib.answer("state", Element.of("cib-state"));
      // Once it has the CIB, the controller asks again, and then enters its groups.
      executor.answer("history", Element.of("lrm_resources"));
      bus.putOut(SELF, group);
      assertTrue(node.failures().next().toString().contains("cut off"));
    }
  }

  private PlayedDaemon play(String role) throws IpcException {
    return new PlayedDaemon(node, role);
  }
}
