package io.systole.setup.takeover;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.shell.ScriptRunner;
import io.systole.testing.cibs.SampleCluster;
import io.systole.xml.Xml;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Steps of a takeover while the daemons of a node restart. */
final class DisturbedStepsTest {
  private static final String AWAIT = "have joined";

  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
  private final List<String> scripts = new ArrayList<>();
  private final Queue<String> failing = new ArrayDeque<>();
  private final Queue<String> cibs = new ArrayDeque<>();

  @ParameterizedTest
  @CsvSource({
    "FREEZE, maintenance-mode",
    "LOAD, sh -e",
    "LOAD, --replace",
    "COMPARE, --wait",
    "THAW, maintenance-mode"
  })
  void aStepIsRepeatedWhenTheNodesAreBack(TakeoverJournal.Step step, String command)
      throws Exception {
    failing.addAll(List.of(command, command));
    take(step);
    assertEquals(3, count(command));
    assertEquals(2, count(AWAIT));
    assertTrue(printed.toString(UTF_8).contains("nodes came or went"), printed::toString);
  }

  @Test
  void aLastingFailureEndsTheTakeover() {
    failing.addAll(Collections.nCopies(10, "--replace"));
    assertThrows(AdminException.class, () -> take(TakeoverJournal.Step.LOAD));
    assertEquals(4, count("--replace"));
  }

  @Test
  void nodesThatDoNotJoinAreAwaitedOnce() {
    failing.add(AWAIT);
    assertThrows(AdminException.class, () -> take(TakeoverJournal.Step.START));
    assertEquals(1, count(AWAIT));
  }

  @Test
  void aNodeThatWasAwayIsNoDifference() throws Exception {
    cibs.add(Xml.write(SampleCluster.cib(SampleCluster.A_IS_LOST)));
    take(TakeoverJournal.Step.COMPARE);
    assertEquals(1, count(AWAIT));
    assertEquals("", printed.toString(UTF_8));
  }

  @Test
  void aLastingDifferenceIsToldOnce() throws Exception {
    cibs.addAll(Collections.nCopies(10, Xml.write(SampleCluster.cib("start -> stop"))));
    AdminException refusal =
        assertThrows(AdminException.class, () -> take(TakeoverJournal.Step.COMPARE));
    assertEquals(AdminException.Kind.UNSAFE, refusal.kind());
    assertEquals(
        1, printed.toString(UTF_8).lines().filter("no longer found: web on a"::equals).count());
  }

  private void take(TakeoverJournal.Step step) throws Exception {
    PrintStream out = new PrintStream(printed, true, UTF_8);
    new Takeover(out::println, (script, _) -> answer(script), ImmutableList.of(), false)
        .take(
            new TakeoverJournal(
                PacemakerOrSystole.SYSTOLE, step, "x", false, SampleCluster.cib("")));
  }

  private ScriptRunner.Result answer(String script) {
    scripts.add(script);
    if (!failing.isEmpty() && script.contains(failing.element())) {
      failing.remove();
      return new ScriptRunner.Result(1, "", "nodes came or went");
    }
    boolean prepared = script.equals(Takeover.QUERY) && !cibs.isEmpty();
    return new ScriptRunner.Result(0, prepared ? cibs.remove() : SampleCluster.CIB, "");
  }

  private long count(String words) {
    return scripts.stream().filter(script -> script.contains(words)).count();
  }
}
