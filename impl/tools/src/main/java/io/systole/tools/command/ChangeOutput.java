package io.systole.tools.command;

import io.systole.admin.AdminException;
import io.systole.admin.change.Action;
import io.systole.admin.change.Changes;
import io.systole.admin.change.Outcome;
import io.systole.admin.change.Preview;
import io.systole.admin.change.SuccessCriteria;
import io.systole.admin.plan.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;

/** The options and the output that all changing commands share. */
public final class ChangeOutput {

  public static final String DRY_RUN = "dry-run";
  public static final String WAIT = "wait";
  static final String PROGRESS = "progress";

  private static final int MAX_NOTES = 20;

  private ChangeOutput() {}

  public static List<Option> options() {
    return List.of(
        dryRunOption(),
        CommandOptions.flag(
            WAIT, "Wait for the result. The status is 1 if a service does not run."),
        CommandOptions.flag(
            PROGRESS,
            "Report running and waiting operations on standard error, also without a terminal."),
        CommandOptions.value("timeout", "SECONDS", "How long each wait may take (default: 600)."));
  }

  public static Option dryRunOption() {
    return CommandOptions.flag(DRY_RUN, "Print the difference and the plan, and change nothing.");
  }

  public static Duration limit(Context context, CommandLine line) throws AdminException {
    return context.seconds(line, "timeout", Outcome.DEFAULT_LIMIT);
  }

  /** Previews the command's action, or applies it. */
  public static <R> ExitCode run(ClusterChangeCommand<R> command, Context context, CommandLine line)
      throws AdminException {
    Action<R> action = command.action(context, line);
    if (line.hasOption(DRY_RUN)) {
      command.printPreview(context, line, Changes.preview(context, action, Instant.now()));
      return ExitCode.OK;
    }
    checkWait(context, line);
    // Changing a CIB file yields no preview. Compute one first, to print what has changed.
    boolean updates = command.usage().words().endsWith(" update") && command instanceof EditCommand;
    Optional<Preview> ofFile =
        updates && !context.cib().isLive()
            ? Changes.preview(context, action, Instant.now()).preview()
            : Optional.empty();
    Changes.Done<R> done =
        Changes.apply(context, action, Instant.now(), preview -> interruptions(context, preview));
    done.preview().or(() -> ofFile).filter(_ -> updates).ifPresent(one -> difference(context, one));
    command.print(context, line, done.result());
    return await(context, line, done.expectation());
  }

  /** Prints the effect of an action without performing it. */
  public static ExitCode preview(Context context, Action<?> action) throws AdminException {
    preview(context, Changes.preview(context, action, Instant.now()));
    return ExitCode.OK;
  }

  public static void preview(Context context, Changes.Done<?> done) {
    done.preview().ifPresent(preview -> preview.lines().forEach(context.terminal()::line));
    context.terminal().line("Nothing was changed.");
  }

  /** Prints that everything is already as requested, and then lists the preview's notes. */
  public static void unchanged(Context context, String sentence, Preview preview) {
    context
        .terminal()
        .line(sentence + (preview.notes().isEmpty() ? "." : ", with these exceptions:"));
    preview.notes().forEach(note -> context.terminal().line("  " + note));
  }

  /** Refuses a {@code --wait} that cannot work, before anything is changed. */
  public static void checkWait(Context context, CommandLine line) throws AdminException {
    Duration _ = limit(context, line);
    if (line.hasOption(WAIT)) {
      context.requireOwnCluster();
    }
  }

  /** With {@code --wait}, waits until the cluster is idle, and prints where the services run. */
  public static ExitCode await(Context context, CommandLine line, SuccessCriteria expectation)
      throws AdminException {
    if (!line.hasOption(WAIT)) {
      return ExitCode.OK;
    }
    Outcome outcome =
        Outcome.await(context, expectation.with(line.getArgList()), limit(context, line));
    Terminal out = context.terminal();
    for (Outcome.Service service : outcome.services()) {
      String place =
          service.nodes().isEmpty()
              ? " is stopped"
              : " runs on " + String.join(", ", service.nodes());
      out.line(
          service.asWanted()
              ? service.id() + place
              : out.bad(
                      service.id()
                          + (service.nodes().isEmpty() ? " does not run" : " is not as wanted"))
                  + "; see: systole why "
                  + service.id());
    }
    outcome.missed().forEach(goal -> out.line(out.bad(goal)));
    outcome.failures().forEach(failure -> out.line("  failed: " + failure));
    return outcome.isAsWanted() ? ExitCode.OK : ExitCode.ERROR;
  }

  /** Prints the changes to standard error, as scripts read the version from standard output. */
  private static void difference(Context context, Preview preview) {
    List<String> lines = preview.difference().lines();
    (lines.isEmpty() ? List.of("The configuration stays as it is.") : lines)
        .forEach(context.caller().notices());
  }

  private static void interruptions(Context context, Preview preview) {
    List<Step> steps = preview.plan().interruptions();
    steps.stream()
        .limit(MAX_NOTES)
        .forEach(step ->
            context.caller().notices().accept("note: this interrupts a service: " + step.text()));
    if (steps.size() > MAX_NOTES) {
      context.caller().notices().accept("note: and " + (steps.size() - MAX_NOTES) + " more");
    }
  }
}
