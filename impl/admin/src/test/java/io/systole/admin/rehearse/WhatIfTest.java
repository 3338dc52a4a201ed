package io.systole.admin.rehearse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.admin.AdminException;
import io.systole.admin.Caller;
import io.systole.admin.access.Session;
import io.systole.admin.nodes.NodeActions;
import io.systole.admin.rehearse.WhatIf.Scenario;
import io.systole.admin.status.NodeUtilization;
import io.systole.admin.status.ServiceStates;
import io.systole.admin.status.ServiceStates.Activity;
import io.systole.admin.status.ServiceStates.Service;
import io.systole.admin.status.ServiceStates.State;
import io.systole.xml.Xml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code web} prefers node a, {@code local} runs only there, and node c has no fence device. */
class WhatIfTest {
  private static final String CIB =
      """
      <cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1" dc-uuid="2">
        <configuration>
          <crm_config/>
          <nodes>
            <node id="1" uname="a"><utilization id="a-u"><nvpair id="a-cpu" name="cpu" value="8"/></utilization></node>
            <node id="2" uname="b"/>
            <node id="3" uname="c"/>
          </nodes>
          <resources>
            <primitive id="power" class="stonith" type="fence_ipmilan">
              <instance_attributes id="power-i"><nvpair id="power-h" name="pcmk_host_list" value="a b"/></instance_attributes>
            </primitive>
            <primitive id="web" class="ocf" provider="systole" type="Dummy">
              <utilization id="web-u"><nvpair id="web-cpu" name="cpu" value="3"/></utilization>
            </primitive>
            <primitive id="local" class="ocf" provider="systole" type="Dummy"/>
            <primitive id="off" class="ocf" provider="systole" type="Dummy">
              <meta_attributes id="off-m"><nvpair id="off-r" name="target-role" value="Stopped"/></meta_attributes>
            </primitive>
          </resources>
          <constraints>
            <rsc_location id="web-a" rsc="web" node="a" score="200"/>
            <rsc_location id="web-b" rsc="web" node="b" score="100"/>
            <rsc_location id="local-b" rsc="local" node="b" score="-INFINITY"/>
            <rsc_location id="local-c" rsc="local" node="c" score="-INFINITY"/>
          </constraints>
        </configuration>
        <status>
          <node_state id="1" uname="a" in_ccm="true" crmd="online" join="member" expected="member"/>
          <node_state id="2" uname="b" in_ccm="true" crmd="online" join="member" expected="member"/>
          <node_state id="3" uname="c" in_ccm="true" crmd="online" join="member" expected="member"/>
        </status>
      </cib>
      """;

  @TempDir Path folder;

  @Test
  void aLostNodeMovesOneServiceAndStopsAnother() throws Exception {
    WhatIf result = play(new Scenario(List.of("a"), List.of(), List.of(), List.of()));
    assertEquals(Map.of("a", Activity.STARTED), service(result.before(), "web").places());
    assertEquals(Map.of("b", Activity.STARTED), service(result.after(), "web").places());
    assertEquals(List.of("local"), result.down());
    assertTrue(result.outageMillis().containsKey("web"));
    assertEquals(State.DOWN, service(result.after(), "local").state());
    assertEquals(State.STOPPED, service(result.after(), "off").state());

    Service moving = service(ServiceStates.of(result.plan()), "web");
    assertEquals(State.STARTING, moving.state());
    assertEquals(Map.of("a", Activity.LOST, "b", Activity.PLANNED), moving.places());
  }

  @Test
  void aBrokenDeviceKeepsTheServicesOfALostNodeDown() throws Exception {
    WhatIf result = play(new Scenario(List.of("a"), List.of(), List.of("power"), List.of()));
    assertTrue(result.down().contains("web"), result.down().toString());
    assertFalse(result.causes().isEmpty());
  }

  @Test
  void editsArePlayedToo() throws Exception {
    WhatIf result =
        play(
            new Scenario(
                List.of(),
                List.of(),
                List.of(),
                List.of(NodeActions.set("a", NodeActions.STANDBY, true))));
    assertEquals(CIB, Files.readString(folder.resolve("cib.xml")));
    assertEquals(Map.of("b", Activity.STARTED), service(result.after(), "web").places());
    assertEquals(List.of("local"), result.down());
  }

  @Test
  void anUnknownNodeIsRefused() {
    Scenario scenario = new Scenario(List.of("d"), List.of(), List.of(), List.of());
    assertEquals(
        AdminException.Kind.NO_SUCH,
        assertThrows(AdminException.class, () -> play(scenario)).kind());
  }

  @Test
  void aNodeHasItsLoadAndItsFenceDevices() throws Exception {
    var cluster = play(new Scenario(List.of(), List.of(), List.of(), List.of())).plan().cluster();
    assertEquals(
        List.of(new NodeUtilization.Capacity("cpu", 3, 8)),
        NodeUtilization.of(Objects.requireNonNull(cluster.node("a"))).capacities());
    assertEquals(List.of("power"), FenceCoverage.of(cluster, "a").devices());
    assertTrue(FenceCoverage.of(cluster, "a").possible());
    assertFalse(FenceCoverage.of(cluster, "c").possible());
  }

  private WhatIf play(Scenario scenario) throws Exception {
    String file = Files.writeString(folder.resolve("cib.xml"), CIB).toString();
    Caller caller = new Caller("test", name -> name.equals("CIB_file") ? file : "", false, _ -> {});
    try (Session session = new Session(folder.resolve("no-node.xml"), caller)) {
      return WhatIf.of(session, Xml.parse(CIB), scenario);
    }
  }

  private static Service service(ServiceStates states, String id) {
    return states.around(id).orElseThrow();
  }
}
