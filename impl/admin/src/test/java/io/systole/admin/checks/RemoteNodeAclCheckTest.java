package io.systole.admin.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.scheduler.simulate.Services;
import io.systole.xml.Xml;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The agents that access lists would refuse on a remote node and in a bundle. */
final class RemoteNodeAclCheckTest {
  private static final String CIB =
      """
      <cib validate-with='pacemaker-3.9' admin_epoch='0' epoch='1' num_updates='0' have-quorum='1'>
        <configuration>
          <crm_config><cluster_property_set id='o'>
            <nvpair id='on' name='enable-acl' value='true'/>
          </cluster_property_set></crm_config>
          <nodes><node id='1' uname='a'/></nodes>
          <resources>
            <primitive id='far' class='ocf' provider='pacemaker' type='remote'/>
            <primitive id='unit' class='systemd' type='nginx'/>
            <primitive id='quiet' class='ocf' provider='x' type='Quiet'/>
            %s
          </resources>
          <constraints>%s</constraints>
          <acls>%s</acls>
        </configuration>
        <status>
          <node_state id='1' uname='a' in_ccm='true' crmd='online' join='member' expected='member'>
            <lrm id='1'><lrm_resources>
              <lrm_resource id='far' class='ocf' provider='pacemaker' type='remote'>
                <lrm_rsc_op id='far_last_0' operation='start' call-id='2' rc-code='0'
                  op-status='0' interval='0'/>
              </lrm_resource>
            </lrm_resources></lrm>
          </node_state>
          <node_state id='far' uname='far' remote_node='true' in_ccm='true'/>
        </status>
      </cib>
      """;

  private static final Map<String, String> SCRIPTS =
      Map.of(
          "Quiet", "# crm_attribute is not needed\nexit 0",
          "Ping", "attrd_updater -n pingd -U 1",
          "Base", "crm_attribute -l forever -n state -v 1\ncrm_attribute -t crm_config -n x -v 1");

  private static final String PING = "<primitive id='ping' class='ocf' provider='x' type='Ping'/>";
  private static final String BASE = "<primitive id='db' class='ocf' provider='x' type='Base'/>";

  @Test
  void anAgentThatWritesAttributesIsNamed() throws Exception {
    assertEquals(
        List.of(
            new RemoteNodeAclCheck.Refusal(
                "on far the access lists would refuse commands of ping (ocf:x:Ping)",
                "systole acl role far-agents"
                    + " \"write=//node_state[@uname='far']/transient_attributes\";"
                    + " systole acl user far guest far-agents")),
        refusals(CIB.formatted(PING, "", lists("read=/cib"))));
  }

  @Test
  void nothingIsNamedWithoutListsOrWhereTheResourceCannotRun() throws Exception {
    String ban = "<rsc_location id='l' rsc='ping' node='far' score='-INFINITY'/>";

    assertEquals(List.of(), refusals(CIB.formatted(PING, ban, "")));
    assertEquals(List.of(), refusals(CIB.formatted(PING, "", "").replace("enable-acl", "other")));
  }

  @Test
  void theRemedyIsEnough() throws Exception {
    String remedy = refusals(CIB.formatted(PING + BASE, "", "")).getFirst().remedy();
    String[] permissions =
        remedy.replaceAll("systole acl role far-agents |;.*|\"", "").split(" ", -1);

    assertEquals(4, permissions.length, remedy);
    assertEquals(List.of(), refusals(CIB.formatted(PING + BASE, "", lists(permissions))));
  }

  @Test
  void eachReplicaOfABundleNeedsItsOwnRights() throws Exception {
    String bundle =
        """
        <bundle id='b'>
          <docker image='i' replicas='2'/><network control-port='3123'/>
          <primitive id='inner' class='ocf' provider='x' type='Absent'/>
        </bundle>
        """;
    String text =
        " the access lists would refuse commands of inner"
            + " (ocf:x:Absent, whose file is not on this node)";

    assertEquals(
        List.of("on b-0" + text, "on b-1" + text),
        refusals(CIB.formatted(bundle, "", "")).stream()
            .map(RemoteNodeAclCheck.Refusal::text)
            .toList());
  }

  private static String lists(String... permissions) {
    StringBuilder role = new StringBuilder("<acl_role id='guest'>");
    for (String permission : permissions) {
      String[] parts = permission.split("=", 2);
      role.append(
          "<acl_permission id='p%d' kind='%s' xpath=\"%s\"/>"
              .formatted(role.length(), parts[0], parts[1]));
    }
    return role + "</acl_role><acl_target id='t' name='far'><role id='guest'/></acl_target>";
  }

  private static List<RemoteNodeAclCheck.Refusal> refusals(String cib) throws Exception {
    return RemoteNodeAclCheck.refusals(
        Services.present(Xml.parse(cib)), agent -> Optional.ofNullable(SCRIPTS.get(agent.type())));
  }
}
