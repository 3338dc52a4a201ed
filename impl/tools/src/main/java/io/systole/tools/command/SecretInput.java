package io.systole.tools.command;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import java.io.Console;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Reads a secret without exposing it in the process list, as an argument would. On a terminal, the
 * user is prompted and the input is hidden. Otherwise the secret is all of standard input, without
 * the final newline that {@code echo} adds.
 */
public final class SecretInput {

  /** The size limit of a secret, far above that of any key or password. */
  private static final int MAX_BYTES = 64 << 10;

  private SecretInput() {}

  /**
   * Prompts the user at the terminal, or reads standard input.
   *
   * @param what the name of the secret in the prompt, such as {@code Password}
   */
  public static String read(String what) throws AdminException {
    Optional<Console> console = Optional.ofNullable(System.console()).filter(Console::isTerminal);
    if (console.isPresent()) {
      char[] typed = console.get().readPassword("%s: ", what);
      return typed == null ? "" : new String(typed);
    }
    try {
      byte[] read = System.in.readNBytes(MAX_BYTES + 1);
      if (read.length > MAX_BYTES) {
        throw new AdminException(
            Kind.DATA, "a secret has at most " + MAX_BYTES + " bytes", "Give a shorter one.");
      }
      String text = new String(read, StandardCharsets.UTF_8);
      return text.endsWith("\n") ? text.substring(0, text.length() - 1) : text;
    } catch (IOException e) {
      throw new AdminException(
          Kind.NO_INPUT,
          "standard input can't be read: " + e,
          "Give the secret there, as in: systole secret set web password < FILE");
    }
  }
}
