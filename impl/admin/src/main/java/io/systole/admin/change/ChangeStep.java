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

  /** Merges a fragment into a section. It is repeated if its outcome is unknown. */
  record Merge(String section, Element fragment) implements ChangeStep {}

  /** Sets or removes a transient attribute of a node. */
  record Attribute(String node, String name, Optional<String> value) implements ChangeStep {}

  /**
   * Makes a temporary change, which is undone if the action ends before its {@link Release}. If the
   * action cannot undo the change, the cluster does.
   *
   * @param name the hold's name in messages, such as "temporary stop"
   * @param purpose the sentence that describes this step in a preview
   * @param marks the ids of the temporary elements
   */
  record Hold(String name, String purpose, Element change, ImmutableSet<String> marks)
      implements ChangeStep {

    /** Whether a CIB has all elements of the hold. */
    boolean isIn(Element cib) {
      return TemporaryChanges.ids(cib).containsAll(marks);
    }

    Element undone(Element cib) {
      return TemporaryChanges.undone(cib, marks::contains);
    }
  }

  /**
   * Waits until nothing is left to do for some primitives. The action fails unless the goals are
   * reached then.
   *
   * @param event the text that follows "Wait for" in messages, such as "db to stop"
   */
  record Wait(String event, ImmutableSet<String> primitives, Duration limit, List<GoalState> goals)
      implements ChangeStep {}

  /**
   * Undoes a {@code Hold} and makes the action's permanent edit, in one change. The configuration
   * may have changed during the hold, so the edit is computed again. The step fails unless the edit
   * still makes the changes in {@code difference}.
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
