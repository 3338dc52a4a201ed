package io.systole.admin.problems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import io.systole.admin.BusyCib;
import io.systole.admin.failover.Estimate;
import io.systole.admin.status.DaemonStatus;
import io.systole.admin.status.FailingFencing;
import io.systole.admin.status.FenceHistory;
import io.systole.testing.cibs.TableCib;
import io.systole.xml.Element;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The words of the problems. The simulator has their laws. */
final class ProblemsTest {
  private static final String DEVICE =
      "<primitive id='d' class='stonith' type='x'><params pcmk_delay_base='30s'/></primitive>";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          "" | [s] | s@n1 | &
          "" | [s{target-role=Stopped}] | - | &
          "" | <clone id='s'>{promotable=true}[a]</clone> | a@n1:promote a@n2 | n1 master-a=7 & n2 master-a=5
          s is down [Now: the cluster is about to start s on n1, Time left: about 2 s (never measured: the probe of s, the start of s)] | [s] | - | <rsc_location id='l' rsc='s' node='n1' score='1'/>
          s is down [Cause: k keeps it off n1; l keeps it off n2] | [s] | - | <rsc_location id='k' rsc='s' node='n1' score='-INFINITY'/> & <rsc_location id='l' rsc='s' node='n2' score='-INFINITY'/>
          s is down [Cause: k keeps it off n1; cli-ban-s-on-n2 keeps it off n2, Run: systole resource clear s] | [s] | - | <rsc_location id='k' rsc='s' node='n1' score='-INFINITY'/> & <rsc_location id='cli-ban-s-on-n2' rsc='s' node='n2' score='-INFINITY'/>
          s is down [Cause: n1 is in standby; n2 is in standby, Run: systole node unstandby n1] | [s] | - | n1 standby=on & n2 standby=on
          No replica of s can be promoted now [Cause: n2 has a negative promotion score] | <clone id='s'>{promotable=true}[a]</clone> | a@n1:promote a@n2 | n1 master-a=7 & n2 master-a=-INFINITY
          """)
  void theFirstProblemIs(String text, String resources, String history, String additions) {
    List<Problem> all = StatusReport.of(TableCib.of(resources, history, additions)).problems();
    assertEquals(text, text(all.stream().limit(1).toList()));
  }

  @Test
  void aProblemHasTheRunbookOfItsService() {
    Element cib = TableCib.of("<group id='s'>[a][b{runbook=wiki}]</group>", "a@n1", "&");
    assertEquals(Optional.of("wiki"), StatusReport.of(cib).problems().getFirst().runbook());
  }

  @Test
  void aDelayedFencingNeedsNoAdviceUntilItFails() {
    StatusReport report = StatusReport.of(afterLossOfN2());
    String waiting = text(report.with(daemons(ImmutableList.of())).problems());
    assertTrue(waiting.contains("n2 is being fenced by d, after a delay of 30 s"), waiting);
    assertTrue(
        waiting.matches("(?s).*s is down .Cause: n2 is lost.*Time left: about 2\\d s.*"), waiting);
    assertFalse(waiting.matches("(?s).*(unblock|fence-confirm).*"), waiting);

    String failed =
        text(report.with(daemons(ImmutableList.of(new FailingFencing("n2", 1, "")))).problems());
    assertTrue(failed.matches("(?s).*fence-confirm n2.*unblock.*"), failed);
    assertFalse(failed.contains("Time left"), failed);
  }

  @ParameterizedTest
  @CsvSource({"1, true", "3, true", "4, false", "500, false"})
  void anOverdueStartHasNoTimeLeft(int seconds, boolean known) {
    Element cib = new BusyCib().resource("db", "n1").runs("db", "start", "n1").build();
    String text =
        text(
            StatusReport.of(cib.with("execution-date", Long.toString(1_000_000 + seconds)))
                .problems());
    assertTrue(text.contains("db is starting on n1"), text);
    assertEquals(known, text.contains("Time left"), text);
  }

  @Test
  void anOverdueFencingHasNoTimeLeft() {
    Estimate whole = new Estimate(30_000, 0, 20_000, ImmutableList.of());
    assertEquals(10_000, whole.afterFencingFor(Duration.ofSeconds(25)).orElseThrow().millis());
    assertEquals(Optional.empty(), whole.afterFencingFor(Duration.ofSeconds(26)));
  }

  private static Element afterLossOfN2() {
    Element cib = TableCib.of("[s]" + DEVICE, "s@n2 d@n1", "option stonith-enabled=true");
    Element status = cib.child("status").orElseThrow();
    return cib.withoutChildren(one -> one.is("status"))
        .plus(
            status.withChildren(
                status.children().stream()
                    .map(state ->
                        state.attribute("uname", "").equals("n2")
                            ? state.with("in_ccm", "false").with("crmd", "offline")
                            : state
                                .with("systole_obstacle", "no change until n2 is fenced")
                                .with("systole_remedy", "run 'systole cluster unblock'"))
                    .toList()));
  }

  /** The fencing of n2 has run for 15 s. */
  private static DaemonStatus daemons(ImmutableList<FailingFencing> failing) {
    return new DaemonStatus(
        failing,
        ImmutableList.of(
            new FenceHistory.Fencing(
                "1",
                "n2",
                "reboot",
                FenceHistory.Status.PENDING,
                Optional.empty(),
                "controller",
                "n1",
                Optional.of(Instant.now().minusSeconds(15)),
                Optional.empty(),
                "")),
        ImmutableList.of(),
        ImmutableList.of(),
        ImmutableList.of(),
        ImmutableList.of(),
        Optional.empty());
  }

  private static String text(List<Problem> problems) {
    return problems.stream()
        .map(one -> one.headline() + " " + one.details())
        .collect(Collectors.joining("\n"));
  }
}
