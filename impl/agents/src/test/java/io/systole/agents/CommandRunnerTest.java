package io.systole.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Sets;
import io.systole.agents.CommandResult.Ending;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Every test starts real processes. */
@Timeout(300)
@ParameterizedClass
@ValueSource(booleans = {false, true})
final class CommandRunnerTest {

  private static final Duration LONG = Duration.ofMinutes(2);

  private final ProcessKiller groups = new ProcessKiller();
  private final boolean manyStarts;
  private final CommandRunner runner;

  @TempDir Path folder;

  CommandRunnerTest(boolean manyStarts) {
    this.manyStarts = manyStarts;
    runner = manyStarts ? CommandRunner.forManyStarts(groups) : new CommandRunner(groups);
  }

  private static Command shell(String script, String input, Command.Limits limits) {
    return new Command(
        ImmutableList.of("/bin/sh", "-c", script),
        ImmutableSortedMap.of("GIVEN", "x y"),
        input,
        limits);
  }

  private CommandResult run(String script) {
    return runner.run(shell(script, "", Command.Limits.of(LONG)));
  }

  @Test
  void aProgramLeadsASessionInTheRootFolderWithNothingInherited() {
    CommandResult result =
        run("cat; pwd; ls /proc/$$/fd; [ $(cut -d' ' -f6 /proc/$$/stat) = $$ ] && kill -TERM $$");

    assertEquals("/\n0\n1\n2\n", result.output().text());
    assertEquals(143, result.exitCode());
  }

  @Test
  void aScriptWithoutItsFirstLineRunsAndLeavesNoDescriptor() throws IOException {
    Path script = Files.writeString(folder.resolve("script"), "exit 5\n");
    assertTrue(script.toFile().setExecutable(true));
    Command command =
        new Command(
            ImmutableList.of(script.toString()),
            ImmutableSortedMap.of(),
            "",
            Command.Limits.of(LONG));
    long before = descriptors();
    for (int i = 0; i < 50; i++) {
      assertEquals(5, runner.run(command).exitCode());
      assertEquals(6, run("exit 6").exitCode());
    }
    assertTrue(descriptors() < before + 50);
  }

  private static long descriptors() throws IOException {
    try (Stream<Path> open = Files.list(Path.of("/proc/self/fd"))) {
      return open.count();
    }
  }

  @Test
  void bothOutputsAndTheExitCodeAreKept() {
    CommandResult result = run("echo out; echo err >&2; exit 42");
    assertEquals(Ending.EXITED, result.ending());
    assertEquals(42, result.exitCode());
    assertEquals("out\n", result.output().text());
    assertEquals("err\n", result.errors().text());
  }

  @Test
  void inputIsGivenAndEnds() {
    CommandResult result = runner.run(shell("cat", "a=b\nc=d\n", Command.Limits.of(LONG)));
    assertEquals("a=b\nc=d\n", result.output().text());
  }

  @Test
  void inputThatNobodyReadsIsNoFailure() {
    String most = "x".repeat(Command.MAX_INPUT_BYTES);
    CommandResult result = runner.run(shell("exit 3", most, Command.Limits.of(LONG)));
    assertEquals(3, result.exitCode());
  }

  @Test
  void theEnvironmentIsWhatWasGivenAndAShortList() {
    CommandResult result =
        run("type ldconfig >/dev/null || echo $PATH; echo \"$GIVEN\"; export -p");
    String said = result.output().text();
    assertTrue(said.startsWith("x y\n"), said);
    ImmutableSet<String> names =
        said.lines()
            .filter(line -> line.startsWith("export "))
            .map(line -> Splitter.on('=').split(line.substring("export ".length())))
            .map(parts -> parts.iterator().next())
            .filter(name -> !name.startsWith("SYSTOLE_") && !name.startsWith("CIB_"))
            .collect(ImmutableSet.toImmutableSet());
    assertEquals(
        ImmutableSet.of("GIVEN", "HOME", "LANG", "LC_ALL", "PATH", "PWD"),
        Sets.difference(names, ImmutableSet.of("OLDPWD", "TZ")));
    assertTrue(said.contains("LC_ALL='C.UTF-8'"), said);
  }

  @Test
  void itLeadsAProcessGroupOfItsOwn() {
    CommandResult result =
        run("read -r pid name state parent group rest </proc/$$/stat;" + " test $group = $$");
    assertEquals(0, result.exitCode(), result.toString());
  }

  @Test
  void aBackgroundProcessThatKeepsTheOutputOpenIsNotWaitedFor() throws IOException {
    Path pidFile = folder.resolve("pid");
    CommandResult result = run("sleep 600 & echo $! >" + pidFile + "; echo started");
    assertEquals("started\n", result.output().text());
    assertEquals(Ending.EXITED, result.ending());
    ProcessHandle left = process(pidFile).orElseThrow();
    assertFalse(Processes.hasEnded(left.pid()));
    left.destroyForcibly();
  }

  @Test
  void atTheTimeoutTheWholeGroupIsKilled() throws Exception {
    Path pidFile = folder.resolve("pid");
    ScriptedTime time = new ScriptedTime(folder);
    String script =
        "trap '' TERM; sleep 600 & echo $! >" + pidFile + "; echo before; " + time.jump();
    Command command = shell(script + "; wait", "", Command.Limits.of(ScriptedTime.JUMP));
    CommandResult result = new CommandRunner(groups, manyStarts, time).run(command);
    assertEquals(Ending.TIMED_OUT, result.ending());
    assertEquals("before\n", result.output().text());
    assertEquals(ScriptedTime.JUMP, result.took());
    Optional<ProcessHandle> child = process(pidFile);
    if (child.isPresent()) {
      Processes.awaitEnd(child.get().pid());
    }
  }

  @Test
  void cancellingKillsTheGroup() throws Exception {
    CommandRun run = runner.start(shell("sleep 600; true", "", Command.Limits.of(LONG)));
    run.cancel();
    CommandResult result = run.result().get();
    assertEquals(Ending.CANCELLED, result.ending());
  }

  @Test
  void endlessOutputIsBoundedAndStillTimesOut() {
    ScriptedTime time = new ScriptedTime(folder);
    String script = "yes | head -c 100000; " + time.jump() + "; while :; do echo 0123456789; done";
    Command command = shell(script, "", new Command.Limits(ScriptedTime.JUMP, 1000));
    CommandResult result = new CommandRunner(groups, manyStarts, time).run(command);
    assertEquals(Ending.TIMED_OUT, result.ending());
    assertEquals(1000, result.output().text().length());
    assertTrue(result.output().dropped() > 1000, result.toString());
  }

  @Test
  void aDescendantThatFloodsTheOutputAfterwardsDoesNotHold() {
    CommandResult result = run("(while :; do echo 0123456789; done) & echo $!; exit 0");
    long child = Long.parseLong(result.output().text().lines().findFirst().orElseThrow());
    ProcessHandle.of(child).ifPresent(ProcessHandle::destroyForcibly);
    assertEquals(Ending.EXITED, result.ending());
  }

  @Test
  void aProgramThatIsNotThereSaysSo() {
    CommandResult result =
        runner.run(
            new Command(
                ImmutableList.of("/nowhere/at-all"),
                ImmutableSortedMap.of(),
                "",
                Command.Limits.of(LONG)));
    assertEquals(127, result.exitCode());
    assertTrue(result.errors().text().startsWith("setsid: "), result.toString());
  }

  @Test
  void anEnvironmentThatIsTooLargeIsAResult() {
    CommandResult result =
        runner.run(
            new Command(
                ImmutableList.of("/bin/true"),
                ImmutableSortedMap.of("BIG", "x".repeat(8 << 20)),
                "",
                Command.Limits.of(LONG)));
    assertEquals(Ending.NOT_STARTED, result.ending());
    assertFalse(result.errors().text().isEmpty());
  }

  @Test
  void markedProcessesAreKilledWhereverTheyHide() throws IOException {
    String mark = UUID.randomUUID().toString();
    Path pidFile = folder.resolve("pid");
    CommandResult result =
        runner.run(
            new Command(
                ImmutableList.of(
                    "/bin/sh", "-c", "setsid sleep 600 >/dev/null 2>&1 & echo $! >" + pidFile),
                ImmutableSortedMap.of("SYSTOLE_TEST_MARK", mark),
                "",
                Command.Limits.of(LONG)));
    assertEquals(0, result.exitCode());
    assertEquals(1, groups.killMarked("SYSTOLE_TEST_MARK", ImmutableSet.of(mark, "x")));
    assertEquals(0, groups.killMarked("SYSTOLE_TEST_MARK", ImmutableSet.of(mark, "x")));
    String pid = Files.readString(pidFile, StandardCharsets.US_ASCII).strip();
    assertTrue(Processes.hasEnded(Long.parseLong(pid)));
  }

  @Test
  void aProcessWhoseFirstThreadHasEndedIsFoundByItsMark() throws IOException, InterruptedException {
    String mark = UUID.randomUUID().toString();
    String program =
        """
        import ctypes, sys, threading
        def stay():
            while "Z" not in open("/proc/self/stat").read().rsplit(")", 1)[1]:
                pass
            print("first thread has ended", flush=True)
            sys.stdin.read()
        threading.Thread(target=stay).start()
        ctypes.CDLL("libgcc_s.so.1")
        ctypes.CDLL(None).pthread_exit(None)
        """;
    ProcessBuilder builder = new ProcessBuilder("python3", "-c", program);
    builder.environment().put("SYSTOLE_TEST_MARK", mark);
    Process process = builder.start();
    assertEquals("first thread has ended", process.inputReader().readLine());

    assertTrue(groups.marks("SYSTOLE_TEST_MARK").contains(mark));
    assertEquals(1, groups.killMarked("SYSTOLE_TEST_MARK", ImmutableSet.of(mark)));
    assertNotEquals(0, process.waitFor());
  }

  private static Optional<ProcessHandle> process(Path pidFile) throws IOException {
    String pid = Files.readString(pidFile, StandardCharsets.US_ASCII).strip();
    return ProcessHandle.of(Long.parseLong(pid));
  }
}
