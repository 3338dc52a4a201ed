package io.systole.setup.takeover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.admin.verify.Verdict;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.Resource;
import io.systole.testing.cibs.SampleCluster;
import io.systole.xml.Element;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RemoteNodeHandoverTest {
  private static final String ALL_KINDS =
      """
      option maintenance-mode=true & meta is-managed=true & </resources> ->
        <group id='g'>
          <primitive id='address' class='ocf' provider='heartbeat' type='Dummy'/>
          <primitive id='far' class='ocf' provider='pacemaker' type='remote'/>
        </group>
        <primitive id='vm' class='ocf' provider='heartbeat' type='Dummy'>
          <meta_attributes id='vm-m'>
            <nvpair id='vm-n' name='remote-node' value='guest'/>
          </meta_attributes>
        </primitive>
        <bundle id='box'>
          <podman image='i'/><network control-port='3122'/>
          <primitive id='inner' class='ocf' provider='heartbeat' type='Dummy'/>
        </bundle>
      </resources>
      """;

  @Test
  void onlyConnectionsAndTheirGuestsAreManaged() throws Exception {
    Element cib = RemoteNodeHandover.connecting(SampleCluster.cib(ALL_KINDS));
    assertFalse(Verdict.of("", cib, true).hasErrors());
    assertEquals(
        List.of("box-0", "box-podman-0", "far", "guest", "vm"),
        Services.present(cib).resources().stream()
            .filter(resource -> resource.isPrimitive() && resource.status().managed())
            .map(Resource::id)
            .sorted()
            .toList());
  }

  @Test
  void aGuestThatWouldBeStartedIsAChangeButAConnectionIsNone() throws Exception {
    String plan = TakeoverChecks.planOfConnecting(SampleCluster.cib(ALL_KINDS)).toString();
    assertTrue(plan.contains("Start vm"), plan);
    assertFalse(plan.contains("Start guest"), plan);
  }

  @Test
  void theAttributesOfARemoteNodeAreNotLoadedBeforeItIsKnown() throws Exception {
    Element cib =
        SampleCluster.cib("transient color=red & 'a' in_ccm -> 'a' remote_node='1' in_ccm");
    assertFalse(Takeover.statusScript(cib).contains("color"));
  }
}
