package io.systole.tools.pacemaker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.node.access.RemoteAccounts;
import io.systole.posix.PrivateFiles;
import io.systole.testing.LoneNode;
import io.systole.tools.Invocation;
import io.systole.tools.PacemakerCommands;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Commands reach the CIB by its port on this machine. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class RemoteServerTest {
  private final Map<String, String> environment =
      new HashMap<>(
          Map.of("CIB_server", "127.0.0.1", "CIB_encrypted", "false", "CIB_passwd", "pw"));

  @Test
  @Tag("slow")
  void theyReadAndChangeItAfterALogin(@TempDir Path folder) throws Exception {
    PrivateFiles.write(folder.resolve("accounts"), RemoteAccounts.line("hacluster", "pw") + "\n");
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      environment.put("CIB_port", Integer.toString(free.getLocalPort()));
    }
    try (LoneNode node = LoneNode.start(folder, "<remote accounts='accounts'/>")) {
      node.ask(
          "<change><modify section=''><cib remote-clear-port='"
              + environment.get("CIB_port")
              + "'/></modify></change>");
      node.ask("<state/>");
      run(ExitCode.OK, "crm_attribute", "-n", "batch-limit", "-v", "7");
      assertEquals("7\n", run(ExitCode.OK, "crm_attribute", "-Gq", "-n", "batch-limit"));
      assertTrue(Invocation.on(node, "cib", "query").text().contains("batch-limit"));
      environment.put("CIB_passwd", "wrong");
      run(ExitCode.NOT_ALLOWED, "cibadmin", "-Q");
    }
  }

  private String run(ExitCode wanted, String... words) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PrintStream printer = new PrintStream(out, true, StandardCharsets.UTF_8);
    ExitCode code =
        new PacemakerCommands(
                PacemakerCommands.all(),
                new Terminal(printer, printer, false),
                name -> environment.getOrDefault(name, ""))
            .run(List.of(words));
    assertEquals(wanted, code, out.toString(StandardCharsets.UTF_8));
    return out.toString(StandardCharsets.UTF_8);
  }
}
