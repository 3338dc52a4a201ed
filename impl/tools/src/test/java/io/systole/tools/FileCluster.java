package io.systole.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import io.systole.admin.AdminException;
import io.systole.admin.file.CommandFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A cluster in a file, with two online nodes and agents that only describe themselves. */
public final class FileCluster {

  private static final String CIB =
      """
      <cib validate-with='pacemaker-3.9' admin_epoch='0' epoch='1' num_updates='0' have-quorum='1' dc-uuid='1'>
      <configuration><crm_config/><nodes><node id='1' uname='node1'/><node id='2' uname='node2'/></nodes>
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
        folder.resolve("systole.xml"),
        "<systole cluster='c' node='node1' state='state' run='run' log='log'><engine type='jgroups' expected-votes='1'>"
            + "<member node='node1' id='1' address='127.0.0.1' port='7801'/></engine><agents ocf='ocf' fence='fence'/></systole>");
    for (Map.Entry<String, String> agent : AGENTS.entrySet()) {
      Path script = folder.resolve(agent.getKey());
      Files.createDirectories(script.getParent());
      Files.writeString(script, "#!/bin/sh\necho \"" + metadata(agent.getValue()) + "\"\n");
      assertTrue(script.toFile().setExecutable(true));
    }
  }

  /** A word with ! is a required parameter, one with + an action. */
  private static String metadata(String words) {
    StringBuilder parameters = new StringBuilder();
    StringBuilder actions =
        new StringBuilder(
            "<action name='start' timeout='20s'/><action name='monitor' timeout='20s' interval='10s'/>");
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

  /** Runs a command line as a shell would split it. */
  public Invocation.Answer answer(String line) throws AdminException {
    return answer(CommandFile.parse(line).getFirst().words());
  }

  public Invocation.Answer answer(List<String> words) {
    Map<String, String> environment =
        Map.of(
            "CIB_file",
            file().toString(),
            "SYSTOLE_CONFIG",
            folder.resolve("systole.xml").toString());
    return Invocation.answer(
        name -> environment.getOrDefault(name, ""), words.toArray(String[]::new));
  }

  /** Runs command lines that have to succeed, and returns the output of the last. */
  public String run(String... lines) throws AdminException {
    String text = "";
    for (String line : lines) {
      Invocation.Answer answer = answer(line);
      assertEquals(ExitCode.OK, answer.code(), () -> line + "\n" + answer.text());
      text = answer.text();
    }
    return text;
  }

  /** The configuration as commands, without the head of the script. */
  public List<String> commands() throws AdminException {
    return run("export --output-as=commands")
        .lines()
        .skip(2)
        .map(line -> line.replaceFirst("^systole ", ""))
        .toList();
  }

  /** Lets the simulated cluster do what it would do. */
  public void settle() throws AdminException {
    String _ = run("simulate -S --in-place -x " + file());
  }
}
