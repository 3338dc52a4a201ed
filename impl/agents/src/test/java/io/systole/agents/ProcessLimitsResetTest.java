package io.systole.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.posix.MemoryLock;
import io.systole.posix.ProcessPriorities;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Programs have neither the protection nor the raised limits of the process that starts them. */
@Timeout(300)
final class ProcessLimitsResetTest {
  private static final Map<String, String> LIMITS =
      Map.of(ProcessLimitsReset.OPEN_FILES, "1024", ProcessLimitsReset.CORE_BYTES, "0");

  @ParameterizedTest
  @CsvSource({
    "0, false, 0, 1024, ''",
    "5, false, 500, 1024, ''",
    "0, false, 0, 4096, prlimit --core=0: --nofile=1024: --",
    "-15, false, -1000, 1024, nice -n 15 choom -n 0 -- prlimit --core=0: --",
    "0, true, 0, 1024, chrt --other 0 prlimit --core=0: --"
  })
  void onlyAdvantagesAreUndone(int nice, boolean realTime, int oom, String files, String words) {
    List<String> prefix =
        ProcessLimitsReset.prefix(new ProcessPriorities(nice, realTime, oom, files, "0"), LIMITS);
    assertEquals(words, String.join(" ", prefix).replace("/usr/bin/", ""));
  }

  @Test
  void theProgramsOfTheSystemAcceptTheWords() {
    List<String> argv =
        new ArrayList<>(
            ProcessLimitsReset.prefix(new ProcessPriorities(-1, true, -1, "1", "0"), LIMITS));
    argv.addAll(List.of("/bin/sh", "-c", "ulimit -Sn; cat /proc/self/oom_score_adj"));
    CommandResult result = new CommandRunner(new ProcessKiller()).run(command(argv));
    assertEquals("1024\n0\n", result.output().text(), result.errors().text());
  }

  /** Without the privilege, {@code nice} only warns, and the limits are all that is tested. */
  @Test
  void bothWaysOfStartingUndoThemInARealJvm() throws Exception {
    int nice = ProcessPriorities.own().nice();
    ProcessBuilder builder =
        new ProcessBuilder(
            "nice",
            "-n",
            Integer.toString(-1 - nice),
            System.getProperty("java.home") + "/bin/java",
            "--enable-native-access=ALL-UNNAMED",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            Daemon.class.getName());
    builder.environment().put(ProcessLimitsReset.OPEN_FILES, "777");
    builder.environment().put(MemoryLock.VARIABLE, "yes");
    Process process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    List<String> lines =
        new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
            .lines()
            .toList();
    assertEquals(0, process.waitFor());
    int ofDaemon = Integer.parseInt(lines.getFirst());
    assertTrue(ofDaemon == -1 || ofDaemon == nice, lines::toString);
    String ordinary = "777 " + Math.max(0, ofDaemon) + " 0";
    assertEquals(List.of(ordinary, ordinary), lines.subList(1, lines.size()));
  }

  private static Command command(List<String> argv) {
    return new Command(
        ImmutableList.copyOf(argv),
        ImmutableSortedMap.of(),
        "",
        Command.Limits.of(Duration.ofMinutes(2)));
  }

  /** Prints its own priority, and then what a program finds on each way. */
  static final class Daemon {
    private Daemon() {}

    public static void main(String[] arguments) throws IOException {
      System.out.println(ProcessPriorities.own().nice());
      Command facts =
          command(
              List.of(
                  "/bin/sh",
                  "-c",
                  "echo $(ulimit -Sn) $(nice) $(env | grep -c -e _OPEN_FILES -e _LOCK_MEMORY)"));
      ProcessKiller groups = new ProcessKiller();
      System.out.print(new CommandRunner(groups).run(facts).output().text());
      System.out.print(CommandRunner.forManyStarts(groups).run(facts).output().text());
    }
  }
}
