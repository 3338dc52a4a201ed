package io.systole.daemons.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.daemons.runtime.ManualNode;
import io.systole.protocol.controller.ControllerEvent;
import io.systole.protocol.nodes.LocalDaemon;
import io.systole.testing.roles.NodeSettings;
import io.systole.xml.Element;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A CIB manager that keeps its connection and answers nothing. */
class SilentDaemonDetectorTest {
  @Test
  void itCountsAsLostOnlyAfterTheSupervisorHasHadItsTime(@TempDir Path folder) throws Exception {
    ManualNode node = new ManualNode(folder, NodeSettings.engine(1));
    List<ControllerEvent> heard = new ArrayList<>();
    node.played("cib").answers("ping", Element.of("pong"));
    node.loop().post("open", new CibClient(node, (event, _) -> heard.add(event))::open);
    node.driver().pass(Duration.ofMinutes(10));
    node.played("cib").ignores("ping");
    node.driver().pass(Duration.ofSeconds(59));
    assertEquals(List.of(), heard);

    node.driver().pass(Duration.ofSeconds(1));
    assertEquals(List.of(new ControllerEvent.Disconnected(LocalDaemon.CIB)), heard);
    assertEquals(2, node.played("cib").asked("subscribe"), "it connects anew");
    assertEquals(1, node.played("cib").connections());
  }
}
