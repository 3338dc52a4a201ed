package io.systole.tools.coordination;

import io.systole.admin.AdminException;
import io.systole.client.Coordinator;
import io.systole.ipc.IpcException;
import io.systole.kernel.PlainText;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Usage;
import org.apache.commons.cli.CommandLine;

/** {@code systole watch}: prints keys of the store, and then each change to them. */
final class WatchCommand implements StoreClientCommand {
  @Override
  public Usage usage() {
    return new Usage("watch", "PREFIX", "Show keys of the store, and each change")
        .description(
            "Each line has the revision, put or delete, the key and the value, with"
                + " tabs between.")
        .example("/service/", "follows Patroni, until Ctrl-C")
        .flag("once", "Show the keys and end.");
  }

  @Override
  public ExitCode run(Context context, CommandLine line, Coordinator store)
      throws AdminException, IpcException {
    String prefix = context.oneArgument(line, "PREFIX");
    store.follow(
        prefix,
        news -> {
          news.all().forEach(entry -> context.terminal().line(line(entry)));
          return !line.hasOption("once") && !context.terminal().out().checkError();
        });
    return ExitCode.OK;
  }

  private static String line(Coordinator.Entry entry) {
    return String.join(
        "\t",
        Long.toString(entry.changed()),
        entry.created() == 0 ? "delete" : "put",
        PlainText.line(entry.key()),
        PlainText.line(entry.value()));
  }
}
