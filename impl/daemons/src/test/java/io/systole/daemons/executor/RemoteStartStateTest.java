package io.systole.daemons.executor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.daemons.runtime.ManualNode;
import io.systole.daemons.runtime.NodeStartState;
import io.systole.ipc.IpcServer;
import io.systole.ipc.ServerHandler;
import io.systole.ipc.ServerOptions;
import io.systole.testing.roles.NodeSettings;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The change of the CIB by which a remote node begins in standby or online. */
class RemoteStartStateTest {

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"standby, on", "Online, off"})
  void theStateIsWrittenAsTheAttributeStandby(String state, String value) throws Exception {
    ManualNode node = new ManualNode(folder, NodeSettings.engine(1));
    List<Element> requests = new CopyOnWriteArrayList<>();
    ServerHandler cib =
        request -> {
          requests.add(request.body());
          request.reply(Element.of("configuration"));
        };
    try (IpcServer _ = IpcServer.open(ServerOptions.of(node.socket("cib"), "cib", "test"), cib)) {
      RemoteStartState.record(node, "far", state);
    }

    assertEquals(
        Xml.parse(
            "<change><modify section='nodes' create='true'>"
                + "<node id='far' uname='far' type='remote'>"
                + "<instance_attributes id='nodes-far'>"
                + "<nvpair id='nodes-far-standby' name='standby' value='%s'/>".formatted(value)
                + "</instance_attributes></node></modify></change>"),
        requests.getLast());
  }

  @ParameterizedTest
  @CsvSource({"'', 0", "default, 0", "asleep, 1"})
  void otherStatesNeedNoCib(String state, int warnings) throws Exception {
    ManualNode node = new ManualNode(folder, NodeSettings.engine(1));

    RemoteStartState.record(node, "far", state);

    assertEquals(warnings, node.logged("WARNING far has a PCMK_node_start_state").size());
  }

  @Test
  void anExistingPairIsChangedInItsPlace() throws Exception {
    String entry =
        "<node id='7' uname='far' type='remote'>"
            + "<instance_attributes id='own'>%s</instance_attributes></node>";
    String standby = "<nvpair id='s' name='standby' value='%s'/>";
    String before =
        entry.formatted("<nvpair id='r' name='rack' value='2'/>" + standby.formatted("off"));
    Element configuration =
        Xml.parse(
            "<configuration><nodes><node id='1' uname='n1'/>"
                + before
                + "</nodes></configuration>");

    assertEquals(
        Xml.parse(entry.formatted(standby.formatted("on"))),
        NodeStartState.change(RemoteStartState.entry(configuration, "far"), "on")
            .at("modify", "node")
            .orElseThrow());
  }
}
