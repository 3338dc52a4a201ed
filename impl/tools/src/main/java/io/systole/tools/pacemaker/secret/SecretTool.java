package io.systole.tools.pacemaker.secret;

import io.systole.admin.AdminException;
import io.systole.admin.secrets.StoredSecret;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.SecretInput;
import io.systole.tools.pacemaker.PacemakerCommand;
import io.systole.tools.pacemaker.PacemakerOptions;
import java.util.List;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code cibsecret}: keeps the values of sensitive parameters out of the CIB. */
public final class SecretTool implements PacemakerCommand {

  /** The argument that stands for a value from standard input. */
  private static final String FROM_INPUT = "-";

  @Override
  public String name() {
    return "cibsecret";
  }

  @Override
  public String summary() {
    return "Keep sensitive parameters out of the CIB: set RESOURCE PARAMETER; get, check, stash,"
        + " unstash or delete RESOURCE PARAMETER; sync. The value is asked for, or read from"
        + " standard input. It may also be given as an argument, which other users can see.";
  }

  @Override
  public Options options() {
    return new PacemakerOptions().flag("C", "no-cib", "Neither read nor change the CIB.").get();
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    List<String> words = line.getArgList();
    String command = words.isEmpty() ? "" : words.getFirst();
    boolean hasValue = command.equals("set") && words.size() == 4;
    int expected = hasValue ? 4 : command.equals("sync") ? 1 : 3;
    if (words.size() != expected) {
      throw AdminException.usage(
          "'" + String.join(" ", words) + "' is no command", "See: cibsecret --help");
    }
    if (command.equals("sync")) {
      StoredSecret.sync(context);
      return ExitCode.OK;
    }
    StoredSecret secret = new StoredSecret(context, words.get(1), words.get(2));
    switch (command) {
      case "get" -> context.terminal().document(secret.value() + "\n");
      case "check" -> {
        String _ = secret.checked();
      }
      case "set", "stash", "unstash", "delete" -> {
        if (line.hasOption("no-cib")) {
          changeHere(secret, words);
        } else {
          change(secret, words);
        }
      }
      default ->
          throw AdminException.usage(
              "there is no command '" + command + "'",
              "There are: set, get, check, stash, unstash, delete, sync.");
    }
    return ExitCode.OK;
  }

  private static void change(StoredSecret secret, List<String> words) throws AdminException {
    switch (words.getFirst()) {
      case "set" -> secret.set(newValue(words));
      case "stash" -> secret.stash();
      case "unstash" -> secret.unstash();
      default -> secret.delete();
    }
  }

  private static void changeHere(StoredSecret secret, List<String> words) throws AdminException {
    switch (words.getFirst()) {
      case "set" -> secret.setHere(newValue(words));
      case "delete" -> secret.deleteHere();
      default -> throw AdminException.usage("this command is about the CIB", "Leave -C out.");
    }
  }

  private static String newValue(List<String> words) throws AdminException {
    return words.size() == 4 && !words.get(3).equals(FROM_INPUT)
        ? words.get(3)
        : SecretInput.read("Value of " + words.get(2) + " of " + words.get(1));
  }
}
