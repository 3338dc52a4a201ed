package io.systole.setup.nodes;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import java.util.function.Consumer;

/**
 * A checked list of steps to run on machines. Each step is idempotent, so a repeated request
 * continues after an interruption.
 *
 * @param warnings the risks that remain after the last step
 */
public record SetupProcedure(ImmutableList<Step> steps, ImmutableList<String> warnings) {

  @FunctionalInterface
  public interface Action {
    void run() throws AdminException;
  }

  /**
   * One step of a procedure.
   *
   * @param title where the step runs and what it does, such as {@code node4: start the cluster}
   * @param details the files or values that the step changes
   */
  public record Step(String title, ImmutableList<String> details, Action action) {
    public Step(String title, Action action) {
      this(title, ImmutableList.of(), action);
    }
  }

  /** Runs the steps in order, and reports each before it begins. */
  public void run(Consumer<Step> begun) throws AdminException {
    for (Step step : steps) {
      begun.accept(step);
      try {
        step.action().run();
      } catch (AdminException e) {
        String remedy = e.remedy().isEmpty() ? "" : e.remedy() + "\n";
        AdminException stopped =
            new AdminException(
                e.kind(), e.getMessage(), remedy + "Run the same command again to continue.");
        stopped.initCause(e);
        throw stopped;
      }
    }
  }
}
