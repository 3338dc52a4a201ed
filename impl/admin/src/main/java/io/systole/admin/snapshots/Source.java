package io.systole.admin.snapshots;

import com.google.common.collect.ImmutableList;
import io.systole.admin.timeline.EventTexts;
import io.systole.admin.timeline.StepTexts;
import java.time.Instant;

/**
 * A kept plan or state, as an answer names it.
 *
 * @param name unique on its node
 * @param node the node that keeps it
 * @param dc the DC of that time
 * @param time by the clock of {@code node}. As {@code --at} it selects this one
 * @param version of its CIB
 * @param steps of a plan; if a question names a resource or node, those that concern it
 * @param otherSteps the number of its further steps
 */
public record Source(
    Kind kind,
    String name,
    String node,
    String dc,
    Instant time,
    String version,
    ImmutableList<String> steps,
    int otherSteps) {

  /** The two kinds of what is kept. */
  public enum Kind {
    /** The input of a plan of the DC. */
    PLAN,
    /** The CIB of a node after a change. */
    STATE
  }

  /** Its name, origin and time, as part of a sentence. */
  public String text() {
    String when = EventTexts.TIME.format(time);
    return kind == Kind.PLAN
        ? "the plan " + name + " that the DC " + dc + " made at " + when
        : "the state that " + node + " kept at " + when + ", under the DC " + dc;
  }

  /** The same with steps such as "Move db from n1 to n2". */
  public Source inWords() {
    ImmutableList<String> plain =
        steps.stream().map(StepTexts::plain).collect(ImmutableList.toImmutableList());
    return new Source(kind, name, node, dc, time, version, plain, otherSteps);
  }

  /** The steps of a plan on one line. */
  public String stepsText() {
    String more = otherSteps == 1 ? "1 other step" : otherSteps + " other steps";
    if (steps.isEmpty()) {
      return otherSteps == 0 ? "only probes, monitors or clean-ups" : more;
    }
    return String.join("; ", steps) + (otherSteps == 0 ? "" : "; and " + more);
  }
}
