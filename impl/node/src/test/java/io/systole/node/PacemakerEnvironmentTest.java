package io.systole.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.systole.node.config.NodeConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The variables of Pacemaker's files, and what agents receive. */
final class PacemakerEnvironmentTest {
  @TempDir private Path folder;

  @Test
  void aFileIsReadAsSystemdReadsIt() {
    String text =
        """
        # A=comment
         ; B=comment
        export C=1
        no assignment
         PLAIN = a "b" #c \t
        SINGLE='a \\n
        b'
        DOUBLE="a \\" \\$ \\n " 'b'
        JOINED=a\\
        b
        EMPTY=
        TWICE=1
        TWICE=2
        OPEN="a\
        """;
    assertEquals(
        Map.of(
            "PLAIN",
            "a \"b\" #c",
            "SINGLE",
            "a \\n\nb",
            "DOUBLE",
            "a \" $ \\n b",
            "JOINED",
            "ab",
            "EMPTY",
            "",
            "TWICE",
            "2",
            "OPEN",
            "a\n"),
        EnvironmentFile.parse(text));
  }

  @Test
  void aLaterFileWinsAndAMissingOneIsNoError() throws IOException {
    Path first = Files.writeString(folder.resolve("first"), "A=1\nB=1");
    Path second = Files.writeString(folder.resolve("second"), "B=2");
    assertEquals(
        Map.of("A", "1", "B", "2"),
        PacemakerEnvironment.read(List.of(first, folder.resolve("none"), second)));
  }

  @Test
  void eachOfPacemakersVariablesWorksOrIsNamed() {
    assertEquals(
        List.of("PCMK_debug has no effect on Systole's daemons; only agents receive it"),
        PacemakerEnvironment.withoutEffect(
            Map.of(
                "PCMK_debug",
                "yes",
                "PCMK_node_start_state",
                "standby",
                "PCMK_node_action_limit",
                "2",
                "ORACLE_HOME",
                "/opt")));
  }

  @Test
  void agentsReceiveTheVariablesOfTheFilesAndNotOurJava() throws Exception {
    NodeConfiguration node =
        NodeConfiguration.read(
            Files.writeString(
                folder.resolve("systole.xml"),
                """
                <systole cluster='c' node='n' state='s' run='r' log='l'>
                  <engine type='jgroups'>
                    <member node='n' id='1' address='127.0.0.1' port='1'/>
                  </engine>
                  <agents ocf='/o' fence='/f'><variable name='B' value='own'/></agents>
                </systole>
                """));
    Map<String, String> given =
        AgentEnvironment.settings(
                node, Optional.of(folder), Map.of("A", "file", "B", "file", "PATH", "/opt/bin"))
            .environment();
    assertEquals("file", given.get("A"));
    assertEquals("own", given.get("B"));
    assertEquals(folder + "/bin:/opt/bin", given.get("PATH"));
    assertFalse(given.containsKey("JAVA_HOME"));
  }
}
