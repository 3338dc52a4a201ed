package io.systole.admin.snapshots;

import com.google.common.collect.ImmutableList;
import io.systole.admin.timeline.EventTexts;
import io.systole.admin.timeline.StepTexts;
import java.time.Instant;

/**
 * Describes the stored plan or state on which an answer is based.
 *
 * @param name the snapshot's name, unique on its node
 * @param node the node that keeps the snapshot
 * @param dc the DC of that time
 * @param time the time by the clock of {@code node}; pass it to {@code --at} to get this snapshot
 * @param version the version of the snapshot's CIB
 * @param steps the plan's steps; only those of the resource or node that a question names
 * @param otherSteps the number of the plan's other steps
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

  public enum Kind {
    /** The snapshot is the CIB from which the DC made a plan. */
    PLAN,
    /** The snapshot is a node's CIB as it was after a change. */
    STATE
  }

  /** Describes the snapshot for the user, such as "the state that node1 kept at ...". */
  public String text() {
    String when = EventTexts.TIME.format(time);
    return kind == Kind.PLAN
        ? "the plan " + name + " that the DC " + dc + " made at " + when
        : "the state that " + node + " kept at " + when + ", under the DC " + dc;
  }

  /** A copy whose steps are in plain words, such as "Move db from n1 to n2". */
  public Source inWords() {
    ImmutableList<String> plain =
        steps.stream().map(StepTexts::plain).collect(ImmutableList.toImmutableList());
    return new Source(kind, name, node, dc, time, version, plain, otherSteps);
  }

  public String stepsText() {
    String more = otherSteps == 1 ? "1 other step" : otherSteps + " other steps";
    if (steps.isEmpty()) {
      return otherSteps == 0 ? "only probes, monitors or clean-ups" : more;
    }
    return String.join("; ", steps) + (otherSteps == 0 ? "" : "; and " + more);
  }
}
