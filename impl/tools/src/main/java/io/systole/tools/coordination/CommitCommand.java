package io.systole.tools.coordination;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.admin.AdminException;
import io.systole.client.AtomicCommit;
import io.systole.client.Coordinator;
import io.systole.ipc.IpcException;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Usage;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.commons.cli.CommandLine;

/** {@code systole commit}: lets several participants agree to all commit or all abort. */
final class CommitCommand implements StoreClientCommand {
  @Override
  public Usage usage() {
    return new Usage("commit", "NAME", "Decide together whether all commit")
        .description(
            "Each participant runs this command. All end with 0 for commit, or all"
                + " with 1 for abort. With 69 the result is not known: run it again. The"
                + " result stays in the store until --forget. Another list of participants"
                + " under the same name is refused with 64.")
        .example("v2 --among n1,n2 --prepare ./stage", "commits if ./stage succeeds on both")
        .value("among", "LIST", "All participants, with commas.")
        .value("as", "NAME", "This participant (the node's name).")
        .value("prepare", "COMMAND", "A shell command whose success is the vote.")
        .value("pre-commit", "COMMAND", "Adds a third phase: it runs when all are prepared.")
        .value("timeout", "SECONDS", "How long to wait in each phase (60).")
        .flag("forget", "Remove the commit from the store.");
  }

  @Override
  public ExitCode run(Context context, CommandLine line, Coordinator store)
      throws AdminException, IpcException {
    String name = context.oneArgument(line, "NAME");
    if (line.hasOption("forget")) {
      AtomicCommit.forget(store, name);
      return ExitCode.OK;
    }
    String self = line.getOptionValue("as", context.configuration().node().value());
    ImmutableSortedSet<String> all =
        ImmutableSortedSet.copyOf(
            Splitter.on(',')
                .trimResults()
                .omitEmptyStrings()
                .split(line.getOptionValue("among", "")));
    if (!all.contains(self)) {
      throw AdminException.usage(
          "'" + self + "' is no participant",
          "Name all participants with --among, and this one with --as.");
    }
    List<BooleanSupplier> votes =
        Stream.concat(
                Stream.of(line.getOptionValue("prepare", "true")),
                Stream.ofNullable(line.getOptionValue("pre-commit")))
            .<BooleanSupplier>map(command -> () -> vote(context, command))
            .toList();
    Duration timeout = context.seconds(line, "timeout", Duration.ofMinutes(1));
    try {
      boolean committed = new AtomicCommit(store, name, self, all, timeout).run(votes);
      context.terminal().line(committed ? "commit" : "abort");
      return committed ? ExitCode.OK : ExitCode.ERROR;
    } catch (AtomicCommit.OtherCommitException e) {
      throw AdminException.usage(
          String.valueOf(e.getMessage()),
          "Give all participants the same --among and the same phases, or choose another name.");
    }
  }

  private static boolean vote(Context context, String command) {
    try {
      return StoreClientCommand.succeeds(List.of("/bin/sh", "-c", command));
    } catch (IOException e) {
      context.terminal().err().println("the vote is no: " + e.getMessage());
      return false;
    }
  }
}
