package io.systole.tools.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import io.systole.testing.KeptFailover;
import io.systole.testing.LoneNode;
import io.systole.tools.Invocation;
import io.systole.tools.JsonSchemaCheck;
import io.systole.tools.command.ExitCode;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The node has no controller, so the commands read its files. Its own CIB has no resource. */
final class LookBackTest {

  private Path folder;
  private LoneNode node;

  @BeforeEach
  void start(@TempDir Path temporary) throws Exception {
    folder = temporary;
    node = LoneNode.start(folder);
    KeptFailover.write(folder.resolve("state"));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          why web --at 2026-01-01T10:30Z | OK | the state that n1 kept at 2026-01-01T10:06:00.000Z;web runs on b and stays;The last decision on web is in the plan pe-warn-2;Fence (reboot) a;Move web from a to b;web is not to run on a: the node;liking
          why web --at 2026-01-01T10:05:00.249Z | OK | web runs on a and stays;No plan that was found;The next plan for web;2026-01-01T10:05:00.250Z DC n1: Move web
          why web --at 2026-01-01T10:05:00.250Z | OK | by the plan pe-warn-2;web runs on a and moves to b
          why web on b --at 2026-01-01T10:01Z | OK | web is not to run on b
          why web --at 2026-01-01T11:01Z | OK | refused (hidden)
          why A --at 2026-01-01T10:30Z | OK | The last decision on A;Fence (reboot) a
          status --at 2026-01-01T10:05:01Z | OK | UNCLEAN;Planned then;Move web from a to b
          status --at 2h | OK | the state that n1 kept at 2026-01-01T11:00:00.000Z
          why wep --at 2026-01-01T10:30Z | NO_SUCH | there is no resource or node 'wep';web
          status --at 2025-12-31T10:00Z | NO_SUCH | no plan or state is kept;The oldest one is of 2026-01-01T10:00:00.000Z
          status --at 2999-01-01 | USAGE | still to come
          status --at noon | USAGE | is no time
          status --at 1h --watch | USAGE | --at does not go with --watch
          status --at 1h --output-as=xml | USAGE | no output format 'xml'
          why web --at 1h --cib x | USAGE | --at does not go with --cib
          why web --no-ssh | USAGE | --no-ssh needs --at
          why --at 1h | USAGE | RESOURCE is missing
          status --at 1h --no-ssh --nodes n9 | UNAVAILABLE | n9: its plans and states are missing
          status --at 1h --no-ssh --nodes n1,n9 | OK | n9: its plans and states are missing
          """)
  void answers(String line, ExitCode code, String parts) {
    String text = run(line, code);
    Splitter.on(';')
        .split(parts)
        .forEach(part -> assertTrue(text.contains(part), part + "\n" + text));
    assertFalse(text.contains(KeptFailover.PASSWORD) || text.contains("plans otherwise"), text);
  }

  @ParameterizedTest
  @CsvSource({"why web, why at", "why a, why at", "status, status at"})
  void jsonFollowsItsSchema(String line, String schema) throws IOException {
    for (String time : List.of("2026-01-01T10:01Z", KeptFailover.PLAN_TIME, "0s")) {
      String json = run(line + " --output-as=json --at " + time, ExitCode.OK);
      assertEquals(List.of(), JsonSchemaCheck.problems(schema, json));
      assertFalse(json.contains(KeptFailover.PASSWORD));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aDamagedFileIsNamedAndTheOneBeforeItAnswers(boolean cut) throws IOException {
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(folder.resolve("state/plans"), "state-3-*")) {
      Path file = files.iterator().next();
      byte[] whole = Files.readAllBytes(file);
      Files.write(file, Arrays.copyOf(Arrays.copyOf(whole, 300), cut ? 300 : whole.length));
    }
    String text = run("status --at 2026-01-01T10:30Z", ExitCode.OK);
    assertTrue(text.contains("state-3 of 2026-01-01T10:06:00.000Z is left out"), text);
    assertTrue(text.contains("by the plan pe-warn-2"), text);
  }

  @Test
  void aReportHasThePlansOfItsTimeForASimulation() throws IOException {
    String _ = run("report -S -d --from 2026-01-01T10:00Z " + folder + "/r", ExitCode.OK);
    Path file = folder.resolve("r/plans/n1-pe-warn-2.xml");
    assertFalse(Files.readString(file).contains(KeptFailover.PASSWORD));
    String simulated = run("simulate --run -x " + file, ExitCode.OK);
    assertTrue(simulated.matches("(?s).*Move +web +\\( *a -> b \\).*"), simulated);

    String _ = run("report -S -d --from 2026-01-01T10:06Z " + folder + "/later", ExitCode.OK);
    assertFalse(Files.exists(folder.resolve("later/plans/n1-pe-warn-2.xml")));

    String _ = run("report -S -d --max-size 0.001 --from 2026-01-01 " + folder + "/s", ExitCode.OK);
    assertFalse(Files.exists(folder.resolve("s/plans/n1-pe-warn-2.xml")));
    assertTrue(Files.readString(folder.resolve("s/plans/index.txt")).contains("left out"));
  }

  private String run(String line, ExitCode code) {
    Invocation.Answer answer =
        Invocation.on(node, Splitter.on(' ').splitToList(line).toArray(String[]::new));
    assertEquals(code, answer.code(), answer::text);
    return answer.text();
  }
}
