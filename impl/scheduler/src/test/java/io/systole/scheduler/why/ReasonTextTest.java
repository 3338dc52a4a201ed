package io.systole.scheduler.why;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.scheduler.Plans;
import io.systole.scheduler.actions.ActionReason;
import io.systole.scheduler.actions.ActionReason.Consequence;
import io.systole.scheduler.state.Resource;
import io.systole.testing.cibs.CibBuilder;
import io.systole.testing.cibs.Resources;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each reason has Pacemaker's words and a plain form. */
class ReasonTextTest {

  private final Resource db =
      requireNonNull(
          PlanExplainer.find(
              CibBuilder.nodes("n").resources(Resources.primitive("db")).to(Plans::explained),
              "db"));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          REQUIRED     | running | required db running   | db is started, and it depends on that
          UNRUNNABLE   | promote | unrunnable db promote | db cannot be promoted
          UNMIGRATABLE | stop    | unmigrateable db stop | db cannot be moved without being stopped
          """)
  void anotherActionIsNamed(Consequence consequence, String task, String text, String plain) {
    ActionReason reason = new ActionReason.Ordered(consequence, db, task);
    assertEquals(text, reason.text());
    assertEquals(plain, ReasonText.plain(reason));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          REQUIRED   | stonith       | the fencing or unfencing of a node
          UNRUNNABLE | do_shutdown   | the shutdown of a node, which is not possible
          REQUIRED   | one-or-more:s | an action of other resources (one-or-more:s)
          """)
  void anActionWithoutAResourceIsDescribed(Consequence consequence, String task, String step) {
    assertEquals(
        "it depends on " + step,
        ReasonText.plain(new ActionReason.Ordered(consequence, null, task)));
  }

  @Test
  void aColocationNamesThePrimary() {
    ActionReason reason = new ActionReason.Colocated(db);
    assertEquals("colocation with db", reason.text());
    assertEquals("it must be together with db, which cannot be started", ReasonText.plain(reason));
  }
}
