package io.systole.testing;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import io.systole.testing.roles.NodeSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** A cluster in a file, with two online nodes and agents that only describe themselves. */
public final class FileCluster {

  private static final String CIB =
      """
      <cib validate-with='pacemaker-3.9' admin_epoch='0' epoch='1' num_updates='0'
        have-quorum='1' dc-uuid='1'>
      <configuration><crm_config/><nodes><node id='1' uname='node1'/><node id='2' uname='node2'/>
        </nodes>
      <resources/><constraints/></configuration><status>
      <node_state id='1' uname='node1' in_ccm='true' crmd='online' join='member' expected='member'/>
      <node_state id='2' uname='node2' in_ccm='true' crmd='online' join='member' expected='member'/>
      </status></cib>
      """;

  private static final ImmutableMap<String, String> AGENTS =
      ImmutableMap.of(
          "ocf/resource.d/heartbeat/IPaddr2", "ip! cidr_netmask nic",
          "ocf/resource.d/heartbeat/Filesystem", "device! directory! fstype!",
          "ocf/resource.d/heartbeat/nginx", "configfile port",
          "ocf/resource.d/heartbeat/Dummy", "state fake password",
          "ocf/resource.d/heartbeat/redis", "config port +promote",
          "fence/fence_ipmilan", "ip username password",
          "fence/fence_apc", "ip username password plug");

  private final Path folder;

  /** Writes the files into an empty or new folder. */
  public FileCluster(Path folder) throws IOException {
    this.folder = Files.createDirectories(folder);
    Files.writeString(file(), CIB);
    Files.writeString(
        configuration(),
        NodeSettings.text(
            "node1", "", NodeSettings.engine("node1") + "<agents ocf='ocf' fence='fence'/>"));
    for (Map.Entry<String, String> agent : AGENTS.entrySet()) {
      addAgent(agent.getKey(), agent.getValue());
    }
  }

  /** Writes an agent at a path below the folder. The words are its parameters and actions. */
  public void addAgent(String path, String words) throws IOException {
    writeAgent(folder.resolve(path), words);
  }

  static void writeAgent(Path script, String words) throws IOException {
    Files.createDirectories(script.getParent());
    Files.writeString(script, "#!/bin/sh\necho \"" + metadata(words) + "\"\n");
    assertTrue(script.toFile().setExecutable(true));
  }

  /** A word with ! is a required parameter, one with + an action. */
  private static String metadata(String words) {
    StringBuilder parameters = new StringBuilder();
    StringBuilder actions =
        new StringBuilder(
            "<action name='start' timeout='20s'/>"
                + "<action name='monitor' timeout='20s' interval='10s'/>");
    for (String word : Splitter.on(' ').split(words)) {
      if (word.startsWith("+")) {
        actions.append("<action name='").append(word.substring(1)).append("' timeout='20s'/>");
      } else {
        parameters
            .append("<parameter name='")
            .append(word.replace("!", ""))
            .append("' required='")
            .append(word.endsWith("!") ? 1 : 0)
            .append("'><content type='string'/></parameter>");
      }
    }
    return "<resource-agent name='a'><version>1.1</version><parameters>"
        + parameters
        + "</parameters><actions>"
        + actions
        + "</actions></resource-agent>";
  }

  public Path file() {
    return folder.resolve("cib.xml");
  }

  /** The configuration of node1, which names the agents. */
  public Path configuration() {
    return folder.resolve("systole.xml");
  }

  /** A variable of the environment that points a caller at these files. */
  public String environment(String variable) {
    return switch (variable) {
      case "CIB_file" -> file().toString();
      case "SYSTOLE_CONFIG" -> configuration().toString();
      default -> "";
    };
  }
}
