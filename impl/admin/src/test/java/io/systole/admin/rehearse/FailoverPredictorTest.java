package io.systole.admin.rehearse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.google.common.collect.ImmutableList;
import io.systole.admin.Caller;
import io.systole.admin.access.Session;
import io.systole.admin.failover.EngineQuorumAndTimeouts;
import io.systole.admin.failover.Failover;
import io.systole.testing.LoneNode;
import io.systole.testing.cibs.TableCib;
import io.systole.xml.Element;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The words of the forecast. The simulator judges its answers. */
final class FailoverPredictorTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          can fail over from n1 to n2 in about 9 s (never measured: the probe of s, the start of s) | [s] | s@n1 | &
          can fail over from n1 to n2 in about 48 s (never measured: the fencing, the start of s) | [s]<primitive id='d' class='stonith' type='x'><params pcmk_delay_base='30s'/></primitive> | s@n1 d@n2 | option stonith-enabled=true
          would go on working on n2 without n1 | <clone id='s'>[a]</clone> | a@n1 a@n2 | &
          cannot fail over from n1: l keeps it off n2 | [s] | s@n1 | <rsc_location id='l' rsc='s' node='n2' score='-INFINITY'/>
          cannot fail over from n1: n2 is in standby | [s] | s@n1 | n2 standby=on
          cannot fail over from n1: the cluster does not manage it | [s] | s@n1 | option maintenance-mode=true
          cannot fail over from n1: no replica can be promoted: n2 has no promotion score | <clone id='s'>{promotable=true}[a]</clone> | a@n1:promote a@n2 | n1 master-a=7
          cannot fail over from n1: n1 cannot be fenced, because no fence device has it as a target | [s]<primitive id='d' class='stonith' type='x'><params pcmk_host_list='n2'/></primitive> | s@n1 d@n1 | option stonith-enabled=true
          cannot fail over from n1: n1 cannot be fenced, because d has failed | [s]<primitive id='d' class='stonith' type='x'/> | s@n1 d@n2 | option stonith-enabled=true & n2 fence-test-failed-d=9
          """)
  void theForecastIs(String text, String resources, String history, String additions) {
    assertEquals(
        text, first(TableCib.of(resources, history, additions), EngineQuorumAndTimeouts.USUAL));
  }

  @Test
  void theVotesOfTheEngineDecideOnTheQuorum() {
    assertEquals(
        "cannot fail over from n1: there is no quorum",
        first(
            TableCib.of("[s]", "s@n1", "&"),
            new EngineQuorumAndTimeouts(0, Optional.of(ImmutableList.of("n1")))));
  }

  @Test
  void theCibManagerKeepsAnAnswerFromTheFirstQuestionOn(@TempDir Path folder) throws Exception {
    try (LoneNode node = LoneNode.start(folder);
        Session session = new Session(node.file(), new Caller("test", _ -> "", false, _ -> {}))) {
      FailoverPredictor.Losses question =
          new FailoverPredictor.Losses(EngineQuorumAndTimeouts.USUAL);
      var access = session.cib();
      assertEquals(Optional.empty(), access.keptAnswer(question));
      assertTimeoutPreemptively(
          Duration.ofMinutes(2),
          () -> {
            while (access.keptAnswer(question).isEmpty()) {
              Thread.onSpinWait();
            }
          });
      assertEquals(Optional.of(FailoverPredictor.NONE), access.keptAnswer(question));
    }
  }

  private static String first(Element cib, EngineQuorumAndTimeouts surroundings) {
    return FailoverPredictor.of(cib, 0, surroundings).services().stream()
        .map(Failover::text)
        .findFirst()
        .orElseThrow();
  }
}
