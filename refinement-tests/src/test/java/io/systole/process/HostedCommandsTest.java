package io.systole.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.admin.InstallationPaths;
import io.systole.demo.local.DemoFilesAndPorts.LocalNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A daemon runs brief commands with the results that a process of their own has. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("lab")
final class HostedCommandsTest {
  /** The line that a JVM prints when it starts with the variable that {@link #shell} sets. */
  private static final String JVM = "Picked up JAVA_TOOL_OPTIONS: -Dseen\n";

  private RealCluster cluster;
  private LocalNode node;

  @SuppressWarnings("NullAway.Init")
  HostedCommandsTest() {}

  @BeforeAll
  void start() throws Exception {
    Assumptions.assumeTrue(Files.exists(Path.of("/usr/bin/python3")), "SKIPPED: no Python");
    cluster = RealCluster.withProcessPerRole();
    cluster.start();
    node = cluster.nodes().getFirst();
    // The first greeting compiles a grammar, which on a busy machine outlasts the launcher's wait.
    assertTrue(shell("crm_node -n").endsWith("status 0\n"));
  }

  @AfterAll
  void stop() throws IOException {
    if (cluster != null) {
      cluster.close();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "crm_node -n",
        "cibadmin -Q -o resources",
        "cibadmin -Q --xpath //nothing",
        "crm_attribute -t nodes -n absent -G -d ''",
        "crm_attribute -t nodes -n absent -G -d \"$(printf '\\303\\244 <&\\n\\t.')\"",
        "OCF_RESOURCE_INSTANCE=db crm_master -G",
        "pacemakerd -$"
      })
  void bothWaysGiveTheSame(String command) throws Exception {
    assertEquals(shell("SYSTOLE_RUN=/absent " + command), JVM + shell(command));
  }

  @Test
  void aDaemonShowsThePipedCibAndNotItsOwn() throws Exception {
    String command =
        "cibadmin -Q >live; sed 's/uname=\"/&other-/g' live |"
            + " CIB_file=/dev/stdin crm_mon -1 --exclude=times";
    String hosted = shell(command);
    assertTrue(hosted.contains("other-" + node.name()) && hosted.endsWith("status 0\n"), hosted);
    assertEquals(JVM + hosted, shell(command.replace("CIB_file", "SYSTOLE_RUN=/absent CIB_file")));
    assertEquals("status 1\n", shell("ls run | grep piped"));
  }

  @Test
  void aDaemonTakesAPipedCibJustBelowTheLimit() throws Exception {
    String output =
        shell(
            "(cibadmin -Q; head -c 2000000 /dev/zero | tr '\\0' ' ') |"
                + " CIB_file=/dev/stdin crm_mon -1");
    assertTrue(output.startsWith("Cluster Summary") && output.endsWith("status 0\n"), output);
  }

  /** The daemon declines, or the CIB is too large for it. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "cibadmin -Q | CIB_file=/dev/stdin crm_mon -1 --output-to here && cat here",
        "(cibadmin -Q; head -c 5000000 /dev/zero | tr '\\0' ' ') | CIB_file=/dev/stdin crm_mon -1"
      })
  void aPipedCibReachesTheCallersProcessWhole(String command) throws Exception {
    String output = shell(command);
    assertTrue(output.startsWith(JVM + "Cluster Summary") && output.endsWith("status 0\n"), output);
  }

  @Test
  void theCallersProcessReportsAWrongPipedCib() throws Exception {
    String output = shell("echo '<cib>' | CIB_file=/dev/stdin crm_mon -1");
    assertTrue(output.startsWith(JVM) && output.contains("/dev/fd/"), output);
    assertFalse(output.endsWith("status 0\n"), output);
  }

  @Test
  void aFileAndATextExcludeEachOther() throws Exception {
    String output =
        shell("echo '<constraints/>' >one; cibadmin -M -o constraints -x one -X '<constraints/>'");
    assertTrue(output.contains("exclude each other") && output.endsWith("status 64\n"), output);
  }

  @ParameterizedTest
  @ValueSource(strings = {"cibadmin -Q", "TZ=UTC cibadmin -Q", "systole status", "crm_simulate -h"})
  void aLostResultIsAFailureUnlessNobodyWantsIt(String command) throws Exception {
    String output = shell(command + " >/dev/full");
    assertTrue(output.contains("cannot write the output") && output.endsWith("status 1\n"), output);
    assertTrue(shell(command + " >&-").endsWith("status 0\n"));
  }

  @Test
  void anAgentSetsItsScore() throws Exception {
    assertEquals(
        "7\nstatus 0\n",
        shell(
            "export OCF_RESOURCE_INSTANCE=x; crm_master -l forever -v 7; crm_master -l forever -Gq"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "echo '<constraints/>' | cibadmin -M -o constraints -p",
        "cibadmin -Q >copy; CIB_file=copy crm_mon -1",
        "crm_mon --output-to here; cat here",
        "TZ=Asia/Tokyo crm_mon -1",
        "crm_resource --wait"
      })
  void whatNeedsTheCallersProcessGetsIt(String command) throws Exception {
    String output = shell(command);
    assertTrue(output.startsWith(JVM) && output.endsWith("status 0\n"), output);
  }

  @Test
  void aDaemonDoesNotAnswerForAnotherNode() throws Exception {
    LocalNode other = cluster.otherThan(node);
    assertEquals(
        JVM + other.name() + "\nstatus 0\n",
        shell("SYSTOLE_CONFIG='" + other.configuration() + "' crm_node -n"));
  }

  @Test
  void aDaemonThatHangsIsPassedOver() throws Exception {
    LocalNode other = cluster.otherThan(node);
    String command =
        "SYSTOLE_CONFIG='%s' SYSTOLE_RUN='%s/run' crm_node -n"
            .formatted(other.configuration(), other.folder());
    ProcessHandle scheduler = cluster.process(other, "scheduler");
    RealCluster.signal(scheduler, "STOP");
    try {
      assertEquals(JVM + other.name() + "\nstatus 0\n", shell(command));
    } finally {
      int _ = RealCluster.run("kill", "-CONT", Long.toString(scheduler.pid()));
    }
  }

  private String shell(String script) throws IOException {
    ProcessBuilder shell =
        new ProcessBuilder("sh", "-c", script + "; echo status $?")
            .directory(node.folder().toFile())
            .redirectErrorStream(true);
    Map<String, String> environment = shell.environment();
    environment.clear();
    environment.put("PATH", InstallationPaths.home().resolve("bin") + ":/usr/bin:/bin");
    environment.put("JAVA_HOME", System.getProperty("java.home"));
    environment.put("JAVA_TOOL_OPTIONS", "-Dseen");
    environment.put("SYSTOLE_CONFIG", node.configuration().toString());
    environment.put("SYSTOLE_RUN", node.folder().resolve("run").toString());
    return new String(shell.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }
}
