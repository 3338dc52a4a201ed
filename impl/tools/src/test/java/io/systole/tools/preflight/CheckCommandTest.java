package io.systole.tools.preflight;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.testing.LoneNode;
import io.systole.tools.Invocation;
import io.systole.tools.command.ExitCode;
import io.systole.xml.Xml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command stores silences in the cluster. */
class CheckCommandTest {
  private static final String CONF =
      """
      totem {, token: 1000, crypto_cipher: aes256, crypto_hash: sha256, version: 2, }
      nodelist {
      node {, name: a, nodeid: 1, ring0_addr: 10.0.0.1, ring1_addr: 10.1.0.1, }
      node {, name: b, nodeid: 2, ring0_addr: 10.0.0.2, ring1_addr: 10.1.0.2, }
      }
      quorum {, provider: corosync_votequorum, two_node: 1, }
      """;

  @Test
  void theEmbeddedEngineIsNamedAsTheCauseOfAMissingFile(@TempDir Path folder) throws Exception {
    try (LoneNode node = LoneNode.start(folder)) {
      Invocation.Answer answer =
          Invocation.on(node, "cluster", "check", "--conf", folder.resolve("none").toString());
      assertTrue(answer.text().contains("this node has the embedded engine"), answer::text);
    }
  }

  @Test
  void aSilenceLastsUntilItsDate(@TempDir Path folder) throws Exception {
    String conf = Files.writeString(folder.resolve("conf"), CONF.replace(',', '\n')).toString();
    try (LoneNode node = LoneNode.start(folder)) {
      for (String until : List.of("2999-01-01", "2001-01-01")) {
        Invocation.Answer set =
            Invocation.on(
                node,
                "cluster",
                "check",
                "--silence",
                "node-without-device",
                "--until",
                until,
                "--reason",
                "a lab");
        assertEquals(ExitCode.OK, set.code(), set::text);
        Invocation.Answer answer =
            Invocation.on(node, "cluster", "check", "--conf", conf, "--output-as=junit");
        assertEquals(
            until.startsWith("2999") ? ExitCode.OK : ExitCode.ERROR, answer.code(), answer::text);
        assertTrue(Xml.parse(answer.text()).descendants().anyMatch(part -> part.is("testcase")));
      }
    }
  }
}
