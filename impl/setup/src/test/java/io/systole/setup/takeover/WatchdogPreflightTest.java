package io.systole.setup.takeover;

import static com.google.common.base.Strings.nullToEmpty;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.admin.checks.SbdConfiguration;
import io.systole.admin.shell.ScriptRunner;
import io.systole.node.config.NodeConfiguration;
import io.systole.scheduler.simulate.Services;
import io.systole.testing.cibs.SampleCluster;
import io.systole.xml.Element;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WatchdogPreflightTest {
  /** Pairs of a word in a script and its output. Any other script fails. */
  private static final String MACHINE =
      """
      is-active :: active
      /etc/default/sbd :: SBD_DEVICE="/dev/a", SBD_OPTS=-R
      dump :: Timeout (watchdog) : 15, Timeout (loop) : 1, Timeout (msgwait)  : 30
      systole.xml :: <supervision/>
      """;

  private static final String OWN_WATCHDOG =
      "is-active -> never & <supervision -> <supervision watchdog='/dev/w'";

  @TempDir private Path folder;

  @Test
  void aSoundSbdOnlyGetsTheWarningAboutLostDisks() throws Exception {
    List<Element> found = run("", "");
    assertEquals(List.of("warning"), found.stream().map(Element::name).toList());
    assertTrue(found.getFirst().attribute("text", "").contains("loses its disk"));
  }

  @Test
  void withoutSbdThereIsNothingToSay() throws Exception {
    assertEquals(List.of(), run("is-active -> never", "option have-watchdog=true"));
    assertEquals(List.of(), run(OWN_WATCHDOG, "option stonith-watchdog-timeout=30s"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          obstacle: SBD has no disks     | /dev/a -> |
          advice:      systemctl kill    | /dev/a -> |
          obstacle: SBD can fence only   | | option stonith-watchdog-timeout=-1
          obstacle: SBD has disks, but   | | class='stonith' -> class='lsb'
          obstacle: with -z              | -R -> -R -z |
          obstacle: SBD has the watchdog | <supervision -> <supervision watchdog='/dev/w' |
          problem: SBD's disk /dev/a     | dump -> never |
          problem: msgwait of /dev/a     | : 30 -> : 15 |
          warning: msgwait of /dev/a     | : 30 -> : 29 |
          problem: msgwait of /dev/a     | | option stonith-timeout=30s
          warning: msgwait of /dev/a     | | option stonith-timeout=35s
          may take only 2 s              | | fence_x -> fence_sbd & delay_base -> reboot_timeout
          loses two disks                | /dev/a -> /dev/a;/dev/b; /dev/c |
          names no watchdog              | is-active -> never | option stonith-watchdog-timeout=30s
          """)
  void aFindingIsNamed(String words, String machine, String cib) throws Exception {
    String found = text(run(nullToEmpty(machine), nullToEmpty(cib)));
    assertTrue(found.contains(words), found);
  }

  @Test
  void anOwnWatchdogHasToFitTheOption() throws Exception {
    String found = text(run(OWN_WATCHDOG, "option stonith-watchdog-timeout=10s"));
    assertTrue(found.contains("less than twice"), found);
  }

  private List<Element> run(String machineChanges, String cibChanges) throws Exception {
    String machine = SampleCluster.changed(MACHINE, machineChanges);
    ScriptRunner shell = (script, _) -> answer(machine, script);
    String members =
        Stream.of(1, 2, 3)
            .map(n -> "<member node='n" + n + "' address='127.0.0.1' port='" + n + "'/>")
            .collect(joining());
    Path file =
        Files.writeString(
            folder.resolve("systole.xml"),
            "<systole cluster='c' node='n1'><engine type='jgroups'>"
                + members
                + "</engine>"
                + shell.must("systole.xml")
                + "</systole>");
    return new WatchdogPreflight(
            SbdConfiguration.of(shell),
            NodeConfiguration.read(file),
            Services.present(SampleCluster.cib(cibChanges)))
        .run();
  }

  private static ScriptRunner.Result answer(String machine, String script) {
    return machine
        .lines()
        .map(line -> line.split(" :: ", 2))
        .filter(pair -> script.contains(pair[0]))
        .map(pair -> new ScriptRunner.Result(0, pair[1].replace(", ", "\n"), ""))
        .findFirst()
        .orElse(new ScriptRunner.Result(1, "", ""));
  }

  private static String text(List<Element> found) {
    return found.stream()
        .map(it -> it.name() + ": " + it.attribute("text", ""))
        .collect(joining("\n"));
  }
}
