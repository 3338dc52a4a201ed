package io.systole.admin.change;

import com.google.common.collect.ImmutableSet;
import io.systole.admin.AdminException;
import io.systole.admin.plan.Fencing;
import io.systole.cib.configuration.ConfigurationDiff;
import io.systole.cib.configuration.TemporaryChanges;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

public sealed interface ChangeStep {

  record Edit(Element change) implements ChangeStep {}

  /** Merges a fragment into a CIB section. The client retries if the outcome is unknown. */
  record Merge(String section, Element fragment) implements ChangeStep {}

  /** Sets or removes a transient attribute of a node. */
  record Attribute(String node, String name, Optional<String> value) implements ChangeStep {}

  /**
   * Makes a temporary change, such as a stop. A later {@link Release} step undoes the change. If
   * the action ends early, the command undoes the change, or else the cluster does.
   *
   * @param name the change's name in messages, such as "temporary stop"
   * @param purpose the sentence that describes this step in a preview
   * @param marks the ids of the temporary elements
   */
  record Hold(String name, String purpose, Element change, ImmutableSet<String> marks)
      implements ChangeStep {

    boolean isIn(Element cib) {
      return TemporaryChanges.ids(cib).containsAll(marks);
    }

    Element undone(Element cib) {
      return TemporaryChanges.undone(cib, marks::contains);
    }
  }

  /**
   * Waits until no operation on the primitives runs or is planned. The action fails if a goal is
   * not reached by then.
   *
   * @param event the text that follows "Wait for" in messages, such as "db to stop"
   */
  record Wait(String event, ImmutableSet<String> primitives, Duration limit, List<GoalState> goals)
      implements ChangeStep {}

  /**
   * Ends a temporary stop or ban, and applies an edit in the same CIB change. For example, after
   * "stop db" and "wait", this step deletes db.
   *
   * @param difference the effect shown in the preview. The step fails if the edit, applied to the
   *     current CIB, has a different effect
   */
  record Release(Hold hold, Rewrite edit, ConfigurationDiff difference) implements ChangeStep {}

  /** Fences a node. An action with this step has no other step. */
  record Fence(Fencing fencing, Call call) implements ChangeStep {}

  /** A step that runs code instead of changing the CIB. */
  @FunctionalInterface
  non-sealed interface Call extends ChangeStep {
    void run() throws AdminException;
  }

  @FunctionalInterface
  interface Rewrite {
    Element of(Element cib) throws AdminException;
  }
}
