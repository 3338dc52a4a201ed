package io.systole.daemons.supervisor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import io.systole.daemons.runtime.ManualNode;
import io.systole.daemons.runtime.RoleException;
import io.systole.daemons.supervisor.OperatingSystem.Supervised;
import io.systole.ipc.IpcException;
import io.systole.ipc.IpcServer;
import io.systole.ipc.ServerOptions;
import io.systole.node.BuildIds;
import io.systole.testing.roles.NodeSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shell scripts stand in for the daemons, and files for the watchdog and the restart trigger. */
class LinuxOperatingSystemTest {

  private final List<ProcessHandle> started = new ArrayList<>();

  @TempDir private Path folder;

  private ManualNode node;

  @BeforeEach
  void prepare() throws Exception {
    configure("");
  }

  @AfterEach
  void killOwnChildren() {
    started.forEach(ProcessHandle::destroyForcibly);
  }

  @ParameterizedTest
  @CsvSource({
    "exit 1, exit status 1, false",
    "exit 64, exit status 64, true",
    "exit 78, exit status 78, true",
    "exit 100, exit status 100, true",
    "exit 128, exit status 128, false",
    "exit 3, 'exit status 3, out of memory; give the daemons more with"
        + " -Xmx in SYSTOLE_JVM_OPTIONS', false"
  })
  void theEndOfADaemonIsExplained(String script, String how, boolean misconfigured)
      throws Exception {
    Supervised daemon = launch(script);

    assertEquals(new RoleProcessExit(how, misconfigured), end(daemon));
    assertTrue(daemon.isChild());
    assertFalse(daemon.isAlive());
  }

  @Test
  void aDaemonHasItsOwnSessionAndAPrivateLog() throws Exception {
    Supervised daemon = launch("cut -d' ' -f6 /proc/$$/stat; echo $0 >&2");
    end(daemon);

    Path log = folder.resolve("log/cib.log");
    assertEquals(daemon.pid() + "\n--no-log-file\n", Files.readString(log));
    assertFalse(Files.getPosixFilePermissions(log).contains(PosixFilePermission.OTHERS_READ));
  }

  @Test
  void aDaemonWhoseLogCannotBeOpenedKeepsTheLogItself() throws Exception {
    Files.createFile(folder.resolve("log"));

    assertEquals("exit status 0", end(launch("[ $0 = /bin/sh ]")).how());
  }

  @Test
  void signalsReachTheDaemon() throws Exception {
    Supervised asked = launch("exec sleep 3600");
    Supervised killed = launch("exec sleep 3600");
    assertTrue(asked.isAlive());

    asked.terminate();
    killed.kill();

    assertEquals("killed by signal 15", end(asked).how());
    assertEquals("killed by signal 9", end(killed).how());
  }

  @Test
  void aDaemonIsContinuedSoThatItCanWriteItsStacks() throws Exception {
    Process daemon =
        new ProcessBuilder("/bin/sh", "-c", "trap '' QUIT; trap 'exit 7' CONT; echo; read -r _")
            .start();
    started.add(daemon.toHandle());
    assertEquals('\n', daemon.getInputStream().read());
    Supervised adopted = RoleProcess.adopt(daemon.pid()).orElseThrow();
    assertEquals(daemon.pid(), adopted.pid());

    adopted.dumpStacks();

    assertTrue(daemon.waitFor(1, TimeUnit.MINUTES));
    assertEquals(7, daemon.exitValue());
  }

  @Test
  void aZombieIsNotAdopted() throws Exception {
    String script =
        "import os; c = os.fork() or os._exit(0);"
            + " os.waitid(os.P_PID, c, os.WEXITED | os.WNOWAIT);"
            + " print(c, flush=True); input()";
    Process parent = new ProcessBuilder("python3", "-Sc", script).start();
    started.add(parent.toHandle());

    long zombie = Long.parseLong(parent.inputReader().readLine());

    assertEquals(Optional.empty(), RoleProcess.adopt(zombie));
  }

  @Test
  void theServerOfASocketIsFoundAndOnlyItsRemainsAreSwept() throws Exception {
    OperatingSystem host = host("");
    assertEquals(Optional.empty(), host.find("cib"));
    try (IpcServer _ = serve("cib")) {
      Supervised found = host.find("cib").orElseThrow();
      assertEquals(ProcessHandle.current().pid(), found.pid());
      assertFalse(found.isChild());
      host.sweep("cib");
      assertTrue(Files.exists(node.socket("cib")));
    }

    Files.createFile(node.socket("cib"));
    host.sweep("cib");

    assertFalse(Files.exists(node.socket("cib")));
  }

  @Test
  void runningDaemonsDecideOnTheLayout() throws Exception {
    ProcessLayout separate = new ProcessLayout(ImmutableList.of("cib", "controller"), false);
    try (IpcServer _ = serve("cib")) {
      assertEquals(separate, separate.orAsRunning(node.configuration()));
      try (IpcServer _ = serve("controller")) {
        assertTrue(separate.orAsRunning(node.configuration()).shared());
      }
    }
  }

  @Test
  void aConfiguredWatchdogHasToBeThereAndIsNotOpenedYet() throws Exception {
    assertEquals(Optional.empty(), host("").watchdog(Assertions::fail));
    configure("watchdog='device'");
    assertThrows(RoleException.class, () -> host("").watchdog(Assertions::fail));
    Path device = Files.createFile(folder.resolve("device"));

    OperatingSystem.Watchdog watchdog = host("").watchdog(Assertions::fail).orElseThrow();

    assertFalse(watchdog.isInherited());
    assertEquals("", Files.readString(device));
    assertEquals(List.of(), node.logged("nowayout"));
  }

  @Test
  void theMachineIsRestartedOnlyByAConfiguredFileThatExists() throws Exception {
    host("").restartMachine();
    assertEquals(1, node.logged("SEVERE fencing-reaction is panic, but this node has no").size());
    configure("restart-trigger='trigger'");
    host("").restartMachine();
    assertEquals(1, node.logged("SEVERE the machine can't be restarted").size());
    Path trigger = Files.createFile(folder.resolve("trigger"));

    host("").restartMachine();

    assertEquals("b", Files.readString(trigger));
  }

  @Test
  void theClockBeginsAboveZeroAndTheBuildIsThatOfTheImage() {
    long before = System.nanoTime();
    OperatingSystem host = host("");
    long uptime = host.uptimeMillis();

    assertTrue(
        uptime >= 1 && uptime <= 1 + Duration.ofNanos(System.nanoTime() - before).toMillis());
    assertEquals(BuildIds.installed(), host.installedBuild());
  }

  @Test
  void aRoleIsStartedAsThisProgramWithTheConfigurationOfItsSupervisor() {
    List<String> command =
        RoleLaunchCommand.ofThisProgram(LinuxOperatingSystemTest.class)
            .command("cib", node.configuration());

    assertTrue(Files.isExecutable(Path.of(command.getFirst())), command::toString);
    assertEquals(
        List.of("cib", "--config", folder.resolve("systole.xml").toString(), "--no-log-file"),
        command.subList(command.size() - 4, command.size()));
  }

  private void configure(String supervision) throws Exception {
    node = new ManualNode(folder, NodeSettings.engine(3) + "<supervision " + supervision + "/>");
  }

  private IpcServer serve(String role) throws IpcException {
    return IpcServer.open(
        ServerOptions.of(node.socket(role), role, "test"),
        request -> request.reply(request.body()));
  }

  private OperatingSystem host(String script) {
    return new LinuxOperatingSystem(
        node, (_, _) -> ImmutableList.of("/bin/sh", "-c", script, RoleProcess.NO_LOG_FILE));
  }

  private Supervised launch(String script) throws IOException {
    Supervised daemon = host(script).launch("cib");
    ProcessHandle.current()
        .children()
        .filter(child -> child.pid() == daemon.pid())
        .forEach(started::add);
    return daemon;
  }

  private static RoleProcessExit end(Supervised daemon) throws Exception {
    CompletableFuture<RoleProcessExit> ended = new CompletableFuture<>();
    daemon.onExit(ended::complete);
    return ended.get(1, TimeUnit.MINUTES);
  }
}
