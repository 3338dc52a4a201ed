package io.systole.tools.configuration;

import io.systole.admin.AdminException;
import io.systole.admin.change.Action;
import io.systole.admin.change.Changes;
import io.systole.admin.change.Preview;
import io.systole.admin.change.UnvalidatedAction;
import io.systole.admin.file.Apply;
import io.systole.admin.file.WantedConfiguration;
import io.systole.cib.values.Values;
import io.systole.tools.command.ChangeOutput;
import io.systole.tools.command.Command;
import io.systole.tools.command.Confirmation;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Usage;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import org.apache.commons.cli.CommandLine;

/**
 * {@code systole apply}: replaces the configuration with the content of a file.
 *
 * @param parser reads the commands in the file
 */
public record ApplyCommand(Function<Context, WantedConfiguration.Parser> parser)
    implements Command {

  private static final String REVERT = "revert-unless-healthy";
  private static final Duration MAX_REVERT = Duration.ofDays(7);

  @Override
  public Usage usage() {
    return new Usage("apply", "FILE", "Make a file the configuration")
        .description(
            "FILE has XML or commands, as 'systole export' prints them. Whatever it lacks is"
                + " removed. The command shows the difference and the plan, asks, and applies"
                + " only if nobody has changed the configuration meanwhile.")
        .example("cluster.xml", "shows, asks and applies")
        .example("cluster.xml --check", "ends with 1 if the cluster differs")
        .example(
            "cluster.xml --yes --revert-unless-healthy 5min",
            "goes back if a service does not run after five minutes")
        .example("--add web.sh", "adds the objects of the file; all others stay")
        .flag("add", "Add the file's objects, or replace those with their ids. All others stay.")
        .flag("check", "Change nothing. The status is 1 if the cluster differs.")
        .flag("no-restart", "Refuse with status 107 if a running service would be interrupted.")
        .value(
            REVERT,
            "TIME",
            "The cluster goes back if a service that runs now does not run after this time.")
        .flag("force", "Accept new errors of 'systole verify', and values that an agent rejects.")
        .flag("confirm", "Without FILE: keep the configuration, and cancel the pending revert.")
        .yes()
        .options(ChangeOutput.options());
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    if (line.hasOption("confirm")) {
      return confirm(context, line);
    }
    ChangeOutput.checkWait(context, line);
    String file = context.oneArgument(line, "FILE");
    Apply apply =
        new Apply(
            line.hasOption("add")
                ? WantedConfiguration.readAddition(file, parser.apply(context))
                : WantedConfiguration.read(file, parser.apply(context)),
            revertAfter(line),
            line.hasOption("force") || line.hasOption("check"));
    // The agents validate the parameters during the preview, so the real change skips that check.
    Action<Apply.Applied> unchecked = new UnvalidatedAction<>(apply);
    Changes.Done<Apply.Applied> planned =
        Changes.preview(context, line.hasOption("check") ? unchecked : apply, Instant.now());
    Preview preview = planned.preview().orElseThrow();
    planned
        .result()
        .foreignNodes()
        .forEach(node ->
            context
                .caller()
                .notices()
                .accept("warning: " + node + " is no node of this cluster, and is left out"));
    if (!planned.result().changes()) {
      ChangeOutput.unchanged(context, "The configuration is as in " + file, preview);
      return ChangeOutput.await(context, line, planned.expectation());
    }
    preview.lines().forEach(context.terminal()::line);
    if (line.hasOption("check")) {
      return ExitCode.ERROR;
    }
    if (line.hasOption("no-restart")) {
      preview.requireNoInterruption();
    }
    if (line.hasOption(ChangeOutput.DRY_RUN)) {
      context.terminal().line("Nothing was changed.");
      return ExitCode.OK;
    }
    Confirmation.require(line, "apply " + file, "Apply this?", "nothing was changed");
    report(
        context,
        line.hasOption("no-restart")
            ? Changes.applyWithoutInterruption(context, unchecked, preview.basis())
            : Changes.applyAsPreviewed(context, unchecked, preview.basis()));
    return ChangeOutput.await(context, line, planned.expectation());
  }

  private static void report(Context context, Apply.Applied applied) {
    context.terminal().line("version " + applied.version());
    applied
        .revert()
        .ifPresent(revert ->
            context
                .terminal()
                .line(
                    "The cluster goes back at "
                        + Instant.ofEpochSecond(revert.deadline())
                        + " unless these run then: "
                        + (revert.services().isEmpty()
                            ? "none"
                            : String.join(", ", revert.services()))));
  }

  private static ExitCode confirm(Context context, CommandLine line) throws AdminException {
    context.noArguments(line);
    if (line.hasOption(ChangeOutput.DRY_RUN) || line.hasOption("check")) {
      return ChangeOutput.preview(context, Apply.confirm());
    }
    boolean pending = Changes.apply(context, Apply.confirm(), Instant.now(), _ -> {}).result();
    context.terminal().line(pending ? "The revert is cancelled." : "No revert is pending.");
    return ExitCode.OK;
  }

  private static Optional<Duration> revertAfter(CommandLine line) throws AdminException {
    String text = line.getOptionValue(REVERT);
    if (text == null) {
      return Optional.empty();
    }
    return Optional.of(
        Values.strictDuration(text)
            .filter(time -> time.toSeconds() > 0 && time.compareTo(MAX_REVERT) <= 0)
            .orElseThrow(() ->
                AdminException.usage(
                    "--" + REVERT + " '" + text + "' is no time",
                    "Give 1 s to 7 days, as in 90s or 5min.")));
  }
}
