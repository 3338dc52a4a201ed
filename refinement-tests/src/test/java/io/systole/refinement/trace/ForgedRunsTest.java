package io.systole.refinement.trace;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import io.systole.conformance.run.ClusterRunCheck;
import io.systole.kernel.trace.JsonException;
import io.systole.kernel.trace.TraceProblem;
import io.systole.simulation.FaultKind;
import io.systole.simulation.FaultOptions;
import io.systole.simulation.SimulationOptions;
import io.systole.simulation.Theme;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** The check of a whole run refuses a forged value, and names the lines that contradict. */
@Tag("slow")
class ForgedRunsTest {
  private static final int FAILURES_PER_MILLE = 10;

  /** The run has lost and fenced nodes, failed resources, and changes of the configuration. */
  private static final SimulationOptions RUN =
      SimulationOptions.of(3)
          .with(
              new FaultOptions(
                  ImmutableList.of(FaultKind.NODE_CRASH, FaultKind.CONFIGURATION_CHANGE),
                  Duration.ofSeconds(9),
                  FAILURES_PER_MILLE,
                  0,
                  Duration.ofMillis(5),
                  Duration.ofMillis(5)));

  private static final List<String> LINES = new ArrayList<>();

  @BeforeAll
  static void run() {
    LINES.addAll(SimulatedTraces.text(SimulatedTraces.steps(RUN)));
  }

  @AfterAll
  static void forget() {
    LINES.clear();
  }

  /**
   * Each row changes the first line that has a text. The check reads the machines of the row only,
   * which keeps the test short.
   */
  @ParameterizedTest
  @CsvFileSource(resources = "/forgeries.txt", delimiter = '|', quoteCharacter = '`')
  void aForgedValueIsRefused(
      String machines, String action, String has, String from, String to, String problem)
      throws JsonException {
    List<String> lines = of(machines);
    int at = first(lines, Splitter.on(' ').splitToList(machines).getFirst(), action, has);
    lines.set(at, lines.get(at).replaceFirst(from, to));

    assertFound(problem, lines);
  }

  @Test
  void aStartBesideARunningInstanceIsRefused() throws JsonException {
    List<String> lines = of("Executor");
    String node =
        lines
            .get(first(lines, "Executor", "Ordered", "\"standard\":\"ocf\".{0,80}\"start\""))
            .replaceFirst(".*?(\"node\":\"n.\").*", "$1");
    lines.addAll(
        lines.stream()
            .filter(line -> line.contains(node))
            .map(line -> line.replace(node, "\"node\":\"n9\""))
            .toList());

    assertFound("promise 1: n. starts \\S+ while it runs on n. since line \\d+", lines);
  }

  /** Each DC then recovers the resources of lost nodes without a fencing. */
  @Test
  void aRecoveryWithoutAFencingIsRefused() throws JsonException {
    List<String> lines = of("Executor Controller");
    lines.removeIf(Pattern.compile("\"action\":\"(FenceEnded|FencingHeard)\"").asPredicate());

    assertFound("promise 1: n. starts \\S+ while it runs on n. since line \\d+; the DC", lines);
  }

  @Test
  void aSecondPromotionIsRefused() throws JsonException {
    SimulationOptions quiet = SimulationOptions.of(1).with(Theme.RICH_STORM).quiet();
    List<String> lines = SimulatedTraces.text(SimulatedTraces.ordersAndResults(quiet));
    Matcher key =
        Pattern.compile("\"key\":\\{\"action\":\\d+,\"transition\":\\d+,")
            .matcher(lines.get(first(lines, "Executor", "Ordered", "\"name\":\"promote\"")));
    assertTrue(key.find());
    lines.addAll(
        lines.stream()
            .filter(line -> line.contains(key.group()))
            .map(line -> line.replace(key.group(), "\"key\":{\"action\":1,\"transition\":99,"))
            .map(line -> line.replaceFirst("n.(\",\"machine\":\"Executor\")", "n9$1"))
            .toList());

    assertFound("promise 1: n9 promotes replica beyond promoted-max 1 while", lines);
  }

  @Test
  void aFailedStartThatCountsAsDoneIsRefused() throws JsonException {
    List<String> lines = of("Executor Controller Transition");
    int at = first(lines, "Executor", "Ended", "\"Tell\".{0,400}\"name\":\"start\"");
    lines.set(at, lines.get(at).replace("\"rcCode\":0", "\"rcCode\":1"));

    assertFound("promise 1: .* has failed in line " + (at + 1), lines);
  }

  @Test
  void aTermWithoutAnAcknowledgedChangeIsRefused() throws JsonException {
    List<String> lines = of("Cib");
    lines.add(
        lines
            .get(first(lines, "Cib", "Delivered", "\"leads\":true"))
            .replace(
                "\"Synchronised\",\"epoch\":{\"number\":",
                "\"Synchronised\",\"epoch\":{\"number\":99"));

    assertFound("promise 3: n. has lost the configuration .* acknowledged in line \\d+", lines);
  }

  @Test
  void aForgedAttributeIsRefused() throws JsonException {
    List<String> lines =
        Stream.of(
                "{'node':'n1','machine':'Attributes','action':'ChangeRequested','args':{'edit':1},"
                    + "'effects':[{'type':'Multicast','message':{'edit':2}}]}",
                "{'node':'n1','machine':'Attributes','effects':[{'type':'NotifySubscribers',"
                    + "'key':{'node':'n2','name':'a'},'text':'red'}]}",
                "{'node':'n1','machine':'Controller','action':'AttributeChanged',"
                    + "'args':{'node':'n2','name':'a','value':'blue'}}")
            .map(line -> line.replace('\'', '"'))
            .toList();

    assertFound("passes on another value than ChangeRequested has: edit is 2 and not 1", lines);
    assertFound("another attribute than n1 Attributes sent in line 2", lines);
  }

  private static List<String> of(String machines) {
    Pattern wanted =
        Pattern.compile(
            "\\{\"i\":\\d+,\"node\":\"n.\",\"machine\":\"(" + machines.replace(' ', '|') + ")\"");
    return new ArrayList<>(
        LINES.stream().filter(line -> wanted.matcher(line).lookingAt()).toList());
  }

  private static int first(List<String> lines, String machine, String action, String has) {
    Pattern pattern = Pattern.compile(has);
    int at =
        Iterables.indexOf(
            lines,
            line ->
                line.contains("\"machine\":\"" + machine + "\"")
                    && line.contains("\"action\":\"" + action + "\"")
                    && pattern.matcher(line).find());
    assertTrue(at >= 0, "the run has no such step");
    return at;
  }

  private static void assertFound(String problem, List<String> lines) throws JsonException {
    List<TraceProblem> found = ClusterRunCheck.of(Map.of("run", lines)).get("run");
    assertTrue(
        found.stream().anyMatch(one -> Pattern.compile(problem).matcher(one.detail()).find()),
        found::toString);
  }
}
