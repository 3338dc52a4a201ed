package io.systole.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.AgentName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs init scripts that are written here as resources of the classes lsb and service. */
@Timeout(300)
final class InitScriptsTest {

  private static final AgentName WEB = new AgentName("lsb", "", "web");

  @TempDir private Path folder;
  private AgentRunner runner = new AgentRunner(AgentSettings.standard(Path.of("/nowhere")));

  @BeforeEach
  void setUp() throws IOException {
    Files.createDirectory(folder.resolve("init.d"));
    runner = new AgentRunner(settings());
  }

  private AgentSettings settings() {
    return new AgentSettings(
        folder.resolve("own"),
        ImmutableList.of(),
        ImmutableList.of(),
        ImmutableSortedMap.of(),
        new SystemServicePaths(
            folder.resolve("init.d"), folder.resolve("bus"), folder.resolve("units")));
  }

  private Path script(String text) throws IOException {
    Path script = folder.resolve("init.d/web");
    Files.writeString(script, text);
    return Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private AgentResult run(AgentName agent, String action) {
    return runner.run(OwnAgents.call(agent, action, ImmutableMap.of()));
  }

  private int code(String action) {
    return run(WEB, action).exitCode();
  }

  @Test
  void aServiceIsStartedMonitoredAndStopped() throws Exception {
    script(
        """
        #!/bin/sh
        pid=%s/pid
        case $1 in
          start) sleep 600 >/dev/null 2>&1 & echo $! > $pid;;
          stop) [ ! -e $pid ] || kill $(cat $pid); rm -f $pid;;
          status) [ -e $pid ] || exit 3
            grep -qs '^State:.[^ZX]' /proc/$(cat $pid)/status || exit 1;;
          *) exit 2;;
        esac
        """
            .formatted(folder));
    assertEquals(OcfExitCode.NOT_RUNNING.code(), code("monitor"));
    assertTrue(run(WEB, "start").isOk());
    assertTrue(run(WEB, "monitor").isOk());
    assertTrue(run(new AgentName("service", "", "web"), "monitor").isOk());
    ProcessHandle service =
        ProcessHandle.of(Long.parseLong(Files.readString(folder.resolve("pid")).strip()))
            .orElseThrow();
    service.destroyForcibly();
    Processes.awaitEnd(service.pid());
    AgentResult died = run(WEB, "monitor");
    assertEquals(OcfExitCode.NOT_RUNNING.code(), died.exitCode());
    assertEquals("it died and left its PID file", died.reason());
    assertTrue(run(WEB, "stop").isOk());
    assertTrue(run(WEB, "stop").isOk());
  }

  /** The first codes of other actions are those of OCF; a status has its own. */
  @ParameterizedTest
  @CsvSource({
    "monitor, 0, 0",
    "monitor, 1, 7",
    "monitor, 2, 7",
    "monitor, 3, 7",
    "monitor, 4, 1",
    "monitor, 77, 1",
    "monitor, 150, 5",
    "monitor, 151, 4",
    "status, 3, 7",
    "start, 0, 0",
    "start, 1, 1",
    "start, 2, 2",
    "start, 3, 3",
    "start, 4, 4",
    "start, 5, 5",
    "start, 6, 6",
    "start, 7, 7",
    "start, 8, 1",
    "start, 150, 1",
    "stop, 0, 0",
    "stop, 1, 1",
    "stop, 5, 5",
    "stop, 7, 0",
    "stop, 99, 1"
  })
  void exitCodesBecomeThoseOfOcf(String action, int exitCode, int expected) throws IOException {
    script("#!/bin/sh\nexit " + exitCode + "\n");
    assertEquals(expected, code(action));
  }

  @Test
  void aFailedStartHasTheLastLineOfItsErrorsAsReason() throws IOException {
    script("#!/bin/sh\necho first >&2\necho 'port 80 is taken' >&2\nexit 1\n");
    assertEquals("port 80 is taken", run(WEB, "start").reason());
  }

  @Test
  void aScriptThatIsNotThereIsNotInstalled() throws IOException {
    script("#!/bin/sh\nexit 0\n");
    for (String type : ImmutableList.of("no-such-script", "../init.d/web", "", ".")) {
      AgentResult result = run(new AgentName("lsb", "", type), "monitor");
      assertEquals(OperationStatus.NOT_INSTALLED, result.status());
      assertEquals(OcfExitCode.NOT_INSTALLED.code(), result.exitCode());
      assertTrue(result.reason().contains("is not in " + folder), result.reason());
    }
  }

  @Test
  void aScriptThatMayNotBeRunSaysSo() throws IOException {
    Files.setPosixFilePermissions(
        script("#!/bin/sh\n"), PosixFilePermissions.fromString("rw-r--r--"));
    assertEquals(OcfExitCode.INSUFFICIENT_PRIVILEGES.code(), code("start"));
  }

  @Test
  void aScriptThatHangsIsEndedAtItsTimeout() throws IOException {
    ScriptedTime time = new ScriptedTime(folder);
    script("#!/bin/sh\n" + time.jump() + "\nsleep 600\n");
    AgentCall call = AgentCall.of(WEB, "thing", "stop", ImmutableSortedMap.of(), ScriptedTime.JUMP);
    AgentResult result = new AgentRunner(settings(), time.runner()).run(call);
    assertEquals(OperationStatus.TIMEOUT, result.status());
  }

  @Test
  void anActionThatScriptsDoNotHaveIsNotTried() throws IOException {
    script("#!/bin/sh\ntouch " + folder + "/ran\n");
    assertEquals(OcfExitCode.UNIMPLEMENTED.code(), code("promote"));
    assertTrue(Files.notExists(folder.resolve("ran")));
  }

  @Test
  void theHeaderIsTheMetadata() throws Exception {
    script(
        """
        #!/bin/sh
        # Description: not this one
        ### BEGIN INIT INFO
        # Provides:          web www
        # Required-Start:    $network <remote>
        # Short-Description: Serves pages & more
        # Description:       A server
        #                    of pages.
        # Default-Start:     2 3
        ### END INIT INFO
        # Should-Start: neither this
        """);
    AgentMetadata metadata = runner.metadata(WEB);
    assertEquals("web", metadata.name());
    assertEquals("Serves pages & more", metadata.description());
    assertTrue(metadata.hasAction("monitor"));
    assertEquals(ImmutableList.of(), metadata.parameters());
    String text = run(WEB, "meta-data").output().text();
    for (String part :
        ImmutableList.of(
            "A server\nof pages.",
            "<Provides>web www</Provides>",
            "<Required-Start>$network &lt;remote&gt;</Required-Start>",
            "<Default-Start>2 3</Default-Start>",
            "<Should-Start/>")) {
      assertTrue(text.contains(part), part + " is missing in " + text);
    }
  }

  @Test
  void aScriptWithoutHeaderHasMetadataToo() throws Exception {
    script("#!/bin/sh\nexit 0\n");
    assertEquals("web", runner.metadata(WEB).description());
    assertThrows(
        AgentException.class, () -> runner.metadata(new AgentName("lsb", "", "no-such-script")));
  }
}
