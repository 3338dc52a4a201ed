package io.systole.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.agents.watch.LocalResourceWatcher;
import io.systole.agents.watch.OperationTimeSpans;
import io.systole.agents.watch.ResourceWatcher;
import io.systole.kernel.AgentName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Watches real processes. Other programs of the machine may be watched too, as in real life. */
final class ProcessWatchTest {
  private static final AgentName AGENT = AgentName.ocf("test", "Daemon");
  private static final Logger LOG = Logger.getAnonymousLogger();

  private final String resource = "r" + UUID.randomUUID();
  private final RecordedNews news = new RecordedNews();
  private final List<ProcessHandle> left = new ArrayList<>();

  @TempDir private Path folder;

  @AfterEach
  void endProcesses() {
    left.forEach(ProcessHandle::destroyForcibly);
  }

  @ParameterizedTest
  @ValueSource(strings = {"sleep 600", "env -i setsid sleep 600"})
  void theEndOfWhatAStartHasLeftIsReported(String program) throws Exception {
    ProcessHandle daemon = run("start", program);
    watcher().watch(resource, AGENT, news);
    assertTrue(news.next().contains(named(daemon)));

    daemon.destroyForcibly();

    awaitEnd(daemon);
    assertFalse(news.next().contains(named(daemon)));
  }

  @Test
  void theProcessesOfAStartAndOfAPromotionAreWatched() throws Exception {
    ProcessHandle first = run("start", "env -i sleep 600");
    ProcessHandle second = run("promote", "env -i sleep 600");
    watcher().watch(resource, AGENT, news);
    String subject = news.next();
    assertTrue(subject.contains(named(first)) && subject.contains(named(second)), subject);
  }

  @Test
  void aProcessOfAnotherManagerIsFoundByItsEnvironmentAlone() throws Exception {
    ProcessHandle plain = run("start", "sleep 600");
    ProcessHandle _ = run("promote", "env -i sleep 601");
    new LocalResourceWatcher(
            runner()::unit, new OperationTimeSpans(folder.resolve("none"), LOG), folder, LOG)
        .watch(resource, AGENT, news);
    assertTrue(news.next().matches("watching " + named(plain) + "\\(\\w+\\)"));
  }

  @Test
  void aWorkerAndTheProcessOfAnotherResourceAreLeftOut() throws Exception {
    ProcessHandle master = run("start", "sh -c 'sleep 600 & echo $! >worker; wait'", "worker");
    ProcessHandle worker = master.children().findFirst().orElseThrow();
    left.add(worker);
    ProcessHandle other =
        run(
            "promote",
            "env OCF_RESOURCE_INSTANCE=other sh -c 'echo >other; exec sleep 600'",
            "other");
    watcher().watch(resource, AGENT, news);
    String subject = news.next();
    assertTrue(subject.contains(named(master)), subject);
    assertFalse(subject.contains(named(worker)) || subject.contains(named(other)), subject);
  }

  @Test
  void anEndedWatchReportsNothing() throws Exception {
    ProcessHandle daemon = run("start", "sleep 600");
    ResourceWatcher watcher = watcher();
    RecordedNews first = new RecordedNews();
    watcher.watch(resource, AGENT, first);
    assertTrue(first.next().contains(named(daemon)));
    watcher.unwatch(resource);
    watcher.watch(resource, AGENT, news);
    assertTrue(news.next().contains(named(daemon)));

    daemon.destroyForcibly();

    awaitEnd(daemon);
    first.ended("the test's own");
    for (String line = first.next(); !line.equals("the test's own"); line = first.next()) {
      assertFalse(line.equals(named(daemon) + "(sleep) has ended"), line);
    }
  }

  @Test
  void aStopForgetsTheTimesAndADamagedFileIsNoObstacle() throws Exception {
    ProcessHandle _ = run("start", "sleep 600");
    Path file = folder.resolve("starts").resolve(resource + ".ticks");
    Files.write(file, new byte[] {-1, '\n', '9', ' ', '1', '\n'});
    ProcessHandle daemon = run("promote", "env -i sleep 600");
    watcher().watch(resource, AGENT, news);
    assertTrue(news.next().contains(named(daemon)));
    assertEquals(1, Files.readAllLines(file).size());

    ProcessHandle _ = run("stop", "sleep 600");

    assertTrue(Files.notExists(file));
  }

  private void awaitEnd(ProcessHandle daemon) throws InterruptedException {
    while (!news.next().startsWith(named(daemon))) {
      // A stranger that was born at the same time has ended.
    }
  }

  private static String named(ProcessHandle process) {
    return "process " + process.pid() + " ";
  }

  private ResourceWatcher watcher() {
    return new LocalResourceWatcher(runner()::unit, starts(), folder.resolve("bus"), LOG);
  }

  private OperationTimeSpans starts() {
    return new OperationTimeSpans(folder.resolve("starts"), LOG);
  }

  private AgentRunner runner() {
    return new AgentRunner(AgentSettings.standard(folder));
  }

  private ProcessHandle run(String action, String program) throws IOException {
    String ready = action + ".ready";
    return run(
        action, program.replace("sleep", "sh -c 'echo >" + ready + "; exec sleep") + "'", ready);
  }

  /** The agent leaves the program behind, once that has written to the named pipe. */
  private ProcessHandle run(String action, String program, String pipe) throws IOException {
    Path agent = Files.createDirectories(folder.resolve("ocf/test")).resolve("Daemon");
    Files.writeString(
        agent,
        """
        #!/bin/sh
        cd '%s' && mkfifo %s || exit 1
        %s >/dev/null 2>&1 &
        read -r _ <%s
        echo $!
        """
            .formatted(folder, pipe, program, pipe));
    Files.setPosixFilePermissions(agent, PosixFilePermissions.fromString("rwx------"));
    AgentCall call =
        AgentCall.of(AGENT, resource, action, ImmutableSortedMap.of(), Duration.ofMinutes(2));
    AgentResult result = starts().around(call, () -> runner().start(call)).result().join();
    left.add(ProcessHandle.of(Long.parseLong(result.output().text().strip())).orElseThrow());
    return left.getLast();
  }
}
