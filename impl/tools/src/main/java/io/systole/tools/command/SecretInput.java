package io.systole.tools.command;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import java.io.Console;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Reads a secret from where no other user sees it: an argument is in the list of processes. A
 * person is asked and does not see what is typed; else it is all of standard input, without the
 * line end that {@code echo} adds.
 */
public final class SecretInput {

  /** Far more than any key or password has. */
  private static final int MAX_BYTES = 64 << 10;

  private SecretInput() {}

  /**
   * Asks whoever sits at the terminal, or reads standard input.
   *
   * @param what it is, for the question, as in {@code Password}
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
