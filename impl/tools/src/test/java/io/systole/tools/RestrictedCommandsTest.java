package io.systole.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of a user who sees web, but neither the options nor payroll, which follows web. */
final class RestrictedCommandsTest {

  private static final String LISTS =
      """
      <acls><acl_role id='r'>
      <acl_permission id='p1' kind='write' reference='web'/>
      <acl_permission id='p2' kind='read' xpath='//nodes'/>
      <acl_permission id='p3' kind='read' xpath='//status'/>
      </acl_role><acl_target id='nobody'><role id='r'/></acl_target></acls></configuration>\
      """;

  @TempDir private Path folder;
  private FileCommands cluster;

  @BeforeEach
  void twoServices() throws Exception {
    cluster = new FileCommands(folder);
    cluster.run(
        "options set stonith-enabled=false enable-acl=true",
        "resource create web ocf:heartbeat:Dummy",
        "resource create payroll ocf:heartbeat:Dummy",
        "constraint add order web then payroll");
    cluster.settle();
    Files.writeString(
        cluster.file(), Files.readString(cluster.file()).replace("</configuration>", LISTS));
  }

  @Test
  void theMonitorHasTheQuorumAndNoOrphan() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PrintStream both = new PrintStream(out, true, StandardCharsets.UTF_8);
    assertEquals(
        ExitCode.OK,
        new PacemakerCommands(
                PacemakerCommands.all(), new Terminal(both, both, false), this::environment)
            .run(List.of("crm_mon", "-1")));
    String text = out.toString(StandardCharsets.UTF_8);
    assertFalse(text.contains("payroll"), text);
    assertTrue(text.contains("partition with quorum") && text.contains("Started node1"), text);
  }

  @Test
  void aSimulationHasTheHiddenDependent() {
    String failure = "web_monitor_10000@node1=7";
    String text = run("simulate", "-LS", "--op-inject", failure);
    assertTrue(text.matches("(?s).*Recover +web.*Restart +.hidden.*"), text);
    assertTrue(run("simulate", "-LRsQ", "--op-inject", failure).contains("warning: scores"));
  }

  @Test
  void picturesAreDrawn() throws Exception {
    assertTrue(run("diagram").contains("Started node1"));
    Path stop =
        Files.writeString(
            folder.resolve("stop.xml"),
            "<primitive id='web'><meta_attributes id='m'><nvpair id='n' name='target-role' value='Stopped'/></meta_attributes></primitive>");
    Path picture = folder.resolve("plan.svg");
    String _ = run("plan", "--with", stop.toString(), "--picture", picture.toString());
    String svg = Files.readString(picture);
    assertTrue(svg.contains("stop (hidden)") && !svg.contains("payroll"), svg);
  }

  private String run(String... words) {
    Invocation.Answer answer = Invocation.answer(this::environment, words);
    assertEquals(ExitCode.OK, answer.code(), answer.text());
    assertFalse(answer.text().contains("payroll"), answer.text());
    return answer.text();
  }

  private String environment(String variable) {
    return switch (variable) {
      case "CIB_user" -> "nobody";
      case "CIB_file" -> cluster.file().toString();
      default -> "";
    };
  }
}
