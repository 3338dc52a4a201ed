package io.systole.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.AgentName;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Manages units by a real connection to a bus of the test's own, never by the machine's. */
@Timeout(60)
@Tag("lab")
final class SystemdUnitsTest {

  private static final Duration LONG = Duration.ofSeconds(30);

  @TempDir private Path folder;
  private AgentRunner runner = new AgentRunner(AgentSettings.standard(Path.of("/nowhere")));
  private FakeSystemd systemd;

  @BeforeEach
  void setUp() throws Exception {
    Path units = Files.createDirectory(folder.resolve("units"));
    Path bus = folder.resolve("bus");
    systemd = new FakeSystemd(bus, units);
    runner = runner(new SystemServicePaths(folder.resolve("init.d"), bus, units));
  }

  @AfterEach
  void tearDown() throws Exception {
    systemd.close();
  }

  private AgentRunner runner(SystemServicePaths services) {
    return new AgentRunner(
        new AgentSettings(
            folder, ImmutableList.of(), ImmutableList.of(), ImmutableSortedMap.of(), services));
  }

  private static AgentCall call(String type, String action, Duration timeout) {
    return AgentCall.of(
        new AgentName("systemd", "", type), "thing", action, ImmutableSortedMap.of(), timeout);
  }

  private AgentResult run(String type, String action) {
    return runner.run(call(type, action, LONG));
  }

  /** The timeout of the test ends this wait. */
  private void awaitCalls(String call, int count) throws InterruptedException {
    while (Collections.frequency(systemd.calls, call) < count) {
      LockSupport.parkNanos(10_000_000);
      if (Thread.interrupted()) {
        throw new InterruptedException("only these calls have come: " + systemd.calls);
      }
    }
  }

  private Path dropIn() {
    return folder.resolve("units/web.service.d/50-systole.conf");
  }

  @Test
  void aUnitIsStartedMonitoredAndStopped() throws Exception {
    FakeSystemd.Unit web = systemd.unit("web.service").is("inactive");
    assertEquals(OcfExitCode.NOT_RUNNING.code(), run("web", "monitor").exitCode());
    AgentResult start = run("web", "start");
    assertTrue(start.isOk(), start.reason());
    assertTrue(Files.readString(dropIn()).contains("[Service]\nRestart=no\n"));
    assertTrue(run("web.service", "monitor").isOk());
    web.is("failed");
    AgentResult failed = run("web", "monitor");
    assertEquals(OcfExitCode.NOT_RUNNING.code(), failed.exitCode());
    assertEquals("web.service is failed", failed.reason());
    web.is("active");
    assertTrue(run("web", "stop").isOk());
    assertTrue(Files.notExists(dropIn().getParent()));
    assertEquals(
        ImmutableList.of(
            "subscribe",
            "reload with drop-in",
            "start web.service",
            "subscribe",
            "reload with none",
            "stop web.service"),
        systemd.calls);
  }

  /** systemd would run the start only after the node's daemons have ended, which wait for it. */
  @Test
  void aUnitIsOrderedBeforeTheClusterUnlessThatIsBeingStopped() throws Exception {
    systemd.unit("web.service").is("inactive");
    assertTrue(run("web", "start").isOk());
    assertTrue(
        Files.readString(dropIn()).contains("Before=systole.service systole-remote.service"));
    systemd.unit("systole.service").is("deactivating");
    assertTrue(run("web", "start").isOk());
    assertFalse(Files.readString(dropIn()).contains("Before="));
  }

  @Test
  void aStopOutlastsARestartOfTheBus() throws Exception {
    systemd.unit("web.service").is("active").gate = new CountDownLatch(1);
    AgentRun stop = runner.start(call("web", "stop", LONG));
    awaitCalls("stop web.service", 1);
    systemd.killBus();
    systemd = new FakeSystemd(folder.resolve("bus"), folder.resolve("units"), "web.service");
    AgentResult result = stop.result().join();
    assertTrue(result.isOk(), result.reason());
    assertTrue(systemd.calls.contains("stop web.service"), systemd.calls.toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"monitor", "start", "stop"})
  void anOperationWaitsForSystemdToReachTheBus(String action) throws Exception {
    systemd.unit("web.service").is("active");
    systemd.leaveBus();
    AgentRun patient = runner.start(call("web", action, LONG));
    AgentResult impatient = runner.run(call("web", action, Duration.ofMillis(1500)));
    assertEquals(OperationStatus.TIMEOUT, impatient.status(), impatient.reason());
    systemd.returnToBus();
    AgentResult result = patient.result().join();
    assertTrue(result.isOk(), result.reason());
  }

  @ParameterizedTest
  @ValueSource(strings = {"start", "stop"})
  void aJobOutlastsARestartOfSystemd(String action) throws Exception {
    FakeSystemd.Unit web = systemd.unit("web.service").is("active");
    web.gate = new CountDownLatch(1);
    AgentRun run = runner.start(call("web", action, LONG));
    awaitCalls(action + " web.service", 1);
    // The job's caller has its reply by the end of another operation, and awaits the signal.
    assertEquals(OperationStatus.NOT_INSTALLED, run("other", "monitor").status());
    systemd.leaveBus();
    systemd.returnToBus();
    web.gate.countDown();
    AgentResult result = run.result().join();
    assertTrue(result.isOk(), result.reason());
  }

  @Test
  void anOperationWaitsIfSystemdLeavesBetweenTwoCalls() throws Exception {
    systemd.unit("web.service").is("inactive");
    systemd.leavesAtReload = true;
    AgentResult result = runner.run(call("web", "start", Duration.ofSeconds(5)));
    assertEquals(OperationStatus.TIMEOUT, result.status(), result.reason());
    assertEquals(ImmutableList.of("subscribe", "reload with drop-in"), systemd.calls);
  }

  @Test
  void aRefusalIsNotRepeated() throws Exception {
    systemd.unit("refused.service").is("inactive");
    AgentResult result = run("refused", "start");
    assertEquals(OperationStatus.ERROR, result.status());
    assertTrue(result.reason().contains("may not be changed"), result.reason());
    assertEquals(1, Collections.frequency(systemd.calls, "subscribe"));
  }

  @Test
  void aServiceWithoutAScriptIsAUnit() throws Exception {
    systemd.unit("web.service").is("active");
    AgentCall call =
        AgentCall.of(
            new AgentName("service", "", "web"), "t", "monitor", ImmutableSortedMap.of(), LONG);
    assertTrue(runner.run(call).isOk());
    Files.createDirectory(folder.resolve("init.d"));
    Files.writeString(folder.resolve("init.d/web"), "#!/bin/sh\nexit 3\n");
    assertTrue(folder.resolve("init.d/web").toFile().setExecutable(true));
    assertEquals(OcfExitCode.NOT_RUNNING.code(), runner.run(call).exitCode());
  }

  @Test
  void aStartThatTakesLongIsWaitedFor() throws Exception {
    FakeSystemd.Unit web = systemd.unit("web.service").is("inactive");
    web.gate = new CountDownLatch(1);
    AgentRun start = runner.start(call("web", "start", LONG));
    awaitCalls("start web.service", 1);
    AgentRun monitor = runner.start(call("web", "monitor", LONG));
    awaitCalls("subscribe", 2);
    assertFalse(start.result().isDone());
    assertFalse(monitor.result().isDone());
    web.gate.countDown();
    assertTrue(start.result().join().isOk());
    assertTrue(monitor.result().join().isOk());
  }

  @Test
  void aStartThatTakesTooLongEndsAtItsTimeout() throws Exception {
    systemd.unit("web.service").is("inactive").gate = new CountDownLatch(1);
    AgentResult result = runner.run(call("web", "start", Duration.ofSeconds(2)));
    assertEquals(OperationStatus.TIMEOUT, result.status());
    assertTrue(result.took().compareTo(Duration.ofSeconds(6)) < 0, result.took().toString());
  }

  @Test
  void aStartCanBeCancelled() throws Exception {
    systemd.unit("web.service").is("inactive").gate = new CountDownLatch(1);
    AgentRun start = runner.start(call("web", "start", LONG));
    awaitCalls("start web.service", 1);
    start.cancel();
    assertEquals(OperationStatus.CANCELLED, start.result().join().status());
  }

  @Test
  void aUnitThatFailsToStartSaysSo() throws Exception {
    FakeSystemd.Unit web = systemd.unit("web.service").is("inactive");
    web.result = "failed";
    web.ends = "failed";
    AgentResult result = run("web", "start");
    assertEquals(OperationStatus.DONE, result.status());
    assertEquals(OcfExitCode.ERROR.code(), result.exitCode());
    assertTrue(result.reason().contains("journalctl -u web.service"), result.reason());
    web.result = "timeout";
    assertEquals(OperationStatus.TIMEOUT, run("web", "start").status());
  }

  @Test
  void aUnitThatIsNotThereIsNotInstalledAndNeedsNoStop() {
    for (String action : ImmutableList.of("monitor", "start", "restart", "meta-data")) {
      AgentResult result = run("no-such-unit", action);
      assertEquals(OperationStatus.NOT_INSTALLED, result.status(), action);
      assertEquals(OcfExitCode.NOT_INSTALLED.code(), result.exitCode());
    }
    assertTrue(run("no-such-unit", "stop").isOk());
    assertEquals(OcfExitCode.UNIMPLEMENTED.code(), run("web", "promote").exitCode());
    assertEquals(OperationStatus.NOT_INSTALLED, run("../web", "start").status());
    assertEquals(OperationStatus.NOT_INSTALLED, run("web@", "start").status());
  }

  @Test
  void otherKindsOfUnitsAndInstancesOfTemplatesHaveTheirNames() throws Exception {
    for (String unit : ImmutableList.of("web@1.service", "srv-data\\x2d1.mount")) {
      systemd.unit(unit).is("inactive");
    }
    assertTrue(run("web@1", "start").isOk());
    assertTrue(run("srv-data\\x2d1.mount", "start").isOk());
    assertTrue(systemd.calls.contains("start srv-data\\x2d1.mount"));
    assertFalse(
        Files.readString(folder.resolve("units/srv-data\\x2d1.mount.d/50-systole.conf"))
            .contains("[Service]"));
  }

  @Test
  void theDescriptionOfAUnitIsItsMetadata() throws Exception {
    systemd.unit("web.service").is("inactive");
    AgentMetadata metadata = runner.metadata(new AgentName("systemd", "", "web"));
    assertEquals("the unit web.service", metadata.description());
    assertTrue(metadata.hasAction("monitor"));
  }

  @Test
  void theUnitsThatResourcesCanManageAreListed() throws Exception {
    for (String unit : ImmutableList.of("web.service", "db@.service", "srv.mount", "x.target")) {
      systemd.unit(unit);
    }
    Files.createDirectory(folder.resolve("init.d"));
    Files.writeString(folder.resolve("init.d/old"), "#!/bin/sh\n");
    assertTrue(folder.resolve("init.d/old").toFile().setExecutable(true));
    InstalledAgents installed =
        new InstalledAgents(
            new AgentSettings(
                folder,
                ImmutableList.of(),
                ImmutableList.of(),
                ImmutableSortedMap.of(),
                new SystemServicePaths(
                    folder.resolve("init.d"), folder.resolve("bus"), folder.resolve("units"))));
    assertEquals("[db@, srv.mount, web]", installed.types(ResourceClass.SYSTEMD, "").toString());
    assertEquals("[old]", installed.types(ResourceClass.LSB, "").toString());
    assertEquals(
        "[db@, old, srv.mount, web]", installed.types(ResourceClass.SERVICE, "").toString());
  }

  @Test
  void aNodeWithoutSystemdSaysSo() {
    AgentRunner without = runner(SystemServicePaths.NONE);
    AgentResult result = without.run(call("web", "monitor", LONG));
    assertEquals(OperationStatus.NOT_INSTALLED, result.status());
    assertTrue(result.reason().contains("systemd is not running on this node"), result.reason());
    assertTrue(without.run(call("web", "stop", LONG)).isOk());
  }

  /** Nobody knows then whether the unit runs, so it must not count as stopped. */
  @Test
  void aBusThatIsNotThereIsAnError() {
    AgentRunner without =
        runner(
            new SystemServicePaths(folder, folder.resolve("no-such-bus"), folder.resolve("units")));
    for (String action : ImmutableList.of("monitor", "start", "stop")) {
      AgentResult result = without.run(call("web", action, LONG));
      assertEquals(OperationStatus.ERROR, result.status());
      assertTrue(result.reason().contains("no D-Bus: there is no socket"), result.reason());
    }
  }

  @Test
  void aBusThatDoesNotAnswerIsATimeout() throws Exception {
    Path silent = folder.resolve("silent");
    try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      server.bind(UnixDomainSocketAddress.of(silent));
      AgentResult result =
          runner(new SystemServicePaths(folder, silent, folder.resolve("units")))
              .run(call("web", "monitor", Duration.ofMillis(1500)));
      assertEquals(OperationStatus.TIMEOUT, result.status());
      assertTrue(result.took().compareTo(Duration.ofSeconds(10)) < 0, result.took().toString());
    }
  }
}
