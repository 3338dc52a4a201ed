package io.systole.tools.console;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.console.Console;
import io.systole.console.Settings;
import io.systole.tools.command.Command;
import io.systole.tools.command.CommandOptions;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Usage;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;

/** {@code systole console}: serves the web console until it is stopped. */
final class ServeCommand implements Command {

  @Override
  public Usage usage() {
    return new Usage("console", "", "Serve the web console and the HTTP API")
        .description(
            "The unit systole-console runs it. Log in with 'systole console link', or with an"
                + " account of remote access. Each user has the same rights as on the command"
                + " line.")
        .example("", "serves http://127.0.0.1:7631")
        .example("--file cib.xml", "shows a saved CIB, and prints a link")
        .value(
            "listen",
            "ADDRESS[:PORT]",
            "The default is 127.0.0.1:7631. Any other than a loopback address needs TLS.")
        .value("file", "CIB", "Show a saved CIB in place of the cluster.")
        .value("name", "HOST", "A further host name that browsers use. It may be repeated.")
        .value("tls", "FOLDER", "Use TLS with console.crt and console.key of this folder.");
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    context.noArguments(line);
    Settings settings =
        new Settings(
            context.configurationFile(),
            Optional.ofNullable(line.getOptionValue("file")).map(Path::of),
            Settings.listen(Optional.ofNullable(line.getOptionValue("listen"))),
            ImmutableList.copyOf(CommandOptions.values(line, "name")),
            Optional.ofNullable(line.getOptionValue("tls")).map(Path::of));
    try (Console console = Console.start(settings)) {
      context.terminal().line("serving " + console.url());
      if (settings.file().isPresent()) {
        context.terminal().line(console.link(System.getProperty("user.name")));
      }
      context.terminal().out().flush();
      console.awaitEnd();
      return ExitCode.OK;
    }
  }
}
