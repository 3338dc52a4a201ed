package io.systole.tools.console;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.console.access.LoginTokenClient;
import io.systole.console.access.ServerCertificate;
import io.systole.console.access.Tokens;
import io.systole.tools.command.Command;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.ReadingCommand;
import io.systole.tools.command.Terminal;
import io.systole.tools.command.Usage;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.cli.CommandLine;

/** The commands of the console. */
public final class ConsoleCommands {

  private static final String USER = "user";

  /** The access tokens for a node's HTTP API, without their secret values. */
  public record TokenList(List<Tokens.Token> tokens) {}

  private ConsoleCommands() {}

  public static ImmutableList<Command> all() {
    return ImmutableList.of(
        new ServeCommand(), new Link(), new Token(), new ListTokens(), new Certificate());
  }

  private static LoginTokenClient client(Context context, CommandLine line) throws AdminException {
    return new LoginTokenClient(
        context.configuration(), Optional.ofNullable(line.getOptionValue(USER)));
  }

  private static final class Link implements Command {
    @Override
    public Usage usage() {
      return new Usage("console link", "", "Print a link that logs you in to the console")
          .description("The link is valid once, for five minutes. The session has your rights.")
          .example("", "prints the link")
          .value(USER, "USER", "Make it for another user. Only root may do that.");
    }

    @Override
    public ExitCode run(Context context, CommandLine line) throws AdminException {
      context.noArguments(line);
      context.terminal().line(client(context, line).link());
      return ExitCode.OK;
    }
  }

  private static final class Token implements Command {
    @Override
    public Usage usage() {
      return new Usage(
              "console token", "create|delete NAME", "Create or delete a token for the HTTP API")
          .description(
              "A token has your rights, and is valid on this node. It is printed once, and only its"
                  + " hash is stored. The console must run.")
          .example("create prometheus --read-only", "prints a token that cannot change anything")
          .example("delete prometheus", "ends the token")
          .flag("read-only", "The new token cannot apply actions.")
          .value("days", "DAYS", "How long the new token is valid (default: 365).")
          .value(USER, "USER", "Act for another user. Only root may do that.");
    }

    @Override
    public ExitCode run(Context context, CommandLine line) throws AdminException {
      Terminal out = context.terminal();
      switch (line.getArgList().stream().findFirst().orElse("")) {
        case "create" -> {
          String name = context.arguments(line, "create", "NAME").getLast();
          out.line(
              client(context, line)
                  .createToken(
                      name, line.getOptionValue("days", "365"), line.hasOption("read-only")));
        }
        case "delete" -> {
          String name = context.arguments(line, "delete", "NAME").getLast();
          client(context, line).deleteToken(name);
          out.line("deleted " + name);
        }
        default ->
            throw AdminException.usage(
                "create or delete is missing", "See: systole help console token");
      }
      return ExitCode.OK;
    }
  }

  private static final class ListTokens implements ReadingCommand<TokenList> {
    @Override
    public Usage usage() {
      return new Usage("console tokens", "", "List the tokens for the HTTP API")
          .description("Lists your tokens on this node. For root it lists those of all users.")
          .example("", "lists them with their rights and their expiry");
    }

    @Override
    public Class<TokenList> result() {
      return TokenList.class;
    }

    @Override
    public TokenList ask(Context context, CommandLine line) throws AdminException {
      context.noArguments(line);
      return new TokenList(client(context, line).tokens());
    }

    @Override
    public void print(Context context, CommandLine line, TokenList result) {
      for (Tokens.Token token : result.tokens()) {
        String right = token.readOnly() ? "read-only" : "read-write";
        context
            .terminal()
            .line(
                String.join("  ", token.name(), token.user(), right, "expires " + token.expires()));
      }
    }
  }

  private static final class Certificate implements Command {
    @Override
    public Usage usage() {
      return new Usage("console certificate", "[HOST...]", "Make a certificate for the console")
          .description(
              "Writes console.crt and console.key beside systole.xml. The certificate is"
                  + " self-signed, and valid for 824 days for the hosts and the node's name."
                  + " Restart the console afterwards.")
          .example("node1.example.org 192.0.2.11", "makes it for this name and this address")
          .flag("force", "Replace the certificate that is there.");
    }

    @Override
    public ExitCode run(Context context, CommandLine line) throws AdminException {
      List<String> names =
          Stream.concat(
                  line.getArgList().stream(), Stream.of(context.configuration().node().value()))
              .distinct()
              .toList();
      ServerCertificate files = ServerCertificate.beside(context.configurationFile());
      String fingerprint = files.make(names, line.hasOption("force"));
      context.terminal().line("made " + files.certificate() + " for " + String.join(", ", names));
      context.terminal().line("SHA-256 fingerprint: " + fingerprint);
      return ExitCode.OK;
    }
  }
}
