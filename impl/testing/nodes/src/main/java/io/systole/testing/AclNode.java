package io.systole.testing;

import io.systole.posix.PrivateFiles;
import java.nio.file.Path;

/** A node with access lists. The account alice sees and changes only the resource web. */
public final class AclNode {
  public static final String SECRET = "open-sesame-4711";
  public static final String PASSWORD = "a-long-password";

  /** With few iterations, since a real hash takes seconds in a test. */
  public static final String ACCOUNT =
      "alice:1000:AAAA:6sXzYbaGPbj6N+9PDLK1KgiWbrfAjbL5QthN/rGHnoo=";

  private static final String CONFIGURATION =
      """
      <change><replace section="configuration"><configuration>
        <crm_config><cluster_property_set id="o">
          <nvpair id="o1" name="enable-acl" value="true"/>
          <nvpair id="o2" name="stonith-enabled" value="false"/>
        </cluster_property_set></crm_config>
        <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
        <resources>
          <primitive id="web" class="ocf" provider="test" type="Dummy">
            <instance_attributes id="w"><nvpair id="w1" name="password" value="SECRET"/>
              </instance_attributes>
          </primitive>
          <primitive id="payroll" class="ocf" provider="test" type="Dummy"/>
        </resources>
        <constraints><rsc_location id="here" rsc="web" node="n1" score="5"/></constraints>
        <alerts><alert id="mail" path="/bin/true">
          <instance_attributes id="m"><nvpair id="m1" name="token" value="SECRET"/>
            </instance_attributes>
        </alert></alerts>
        <acls>
          <acl_role id="own"><acl_permission id="p" kind="write" reference="web"/></acl_role>
          <acl_target id="alice"><role id="own"/></acl_target>
        </acls>
      </configuration></replace></change>
      """;

  private AclNode() {}

  /** Starts it, with its accounts in the file {@code accounts} of the folder. */
  public static LoneNode start(Path folder) throws Exception {
    PrivateFiles.write(folder.resolve("accounts"), ACCOUNT + "\n");
    FileCluster.writeAgent(folder.resolve("ocf/resource.d/heartbeat/Dummy"), "state");
    LoneNode node =
        LoneNode.start(
            folder,
            "<remote address='127.0.0.1' accounts='accounts' anonymous='true'/>"
                + "<agents ocf='ocf' fence='fence'/>");
    node.ask(CONFIGURATION.replace("SECRET", SECRET));
    return node;
  }
}
