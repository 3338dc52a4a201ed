package io.systole.cib.secrets;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import java.util.regex.Pattern;

/** Recognizes secret parameters by name, because agents do not mark all their secrets. */
public final class SecretNames {

  /** The placeholder for a hidden secret. */
  public static final String HIDDEN = "(hidden)";

  /**
   * The parameters that Pacemaker omits from the digests of fence devices. Nodes have stored such
   * digests, so this list must not change.
   */
  public static final ImmutableList<String> NOT_IN_DIGESTS =
      ImmutableList.of("passwd", "password", "user");

  /** A parameter is secret if its name contains one of these, as {@code snmp_priv_passwd} does. */
  private static final ImmutableList<String> PARTS =
      ImmutableList.of(
          "passw",
          "passphrase",
          "secret",
          "token",
          "apikey",
          "api_key",
          "api-key",
          "authkey",
          "auth_key",
          "cookie",
          "community",
          "credential",
          "hexadecimal_kg");

  /**
   * Matches "pwd", and "pass" as a word of its own: {@code db_pass} and {@code dbPass} name
   * secrets, but {@code bypass} does not.
   */
  private static final Pattern WORDS =
      Pattern.compile("(?i:pwd)|(?<![A-Za-z])(?i:pass)(?![a-z])|(?<=[a-z])Pass(?![a-z])");

  private SecretNames() {}

  /** Whether the value of a parameter with this name must be hidden. */
  public static boolean isSecret(String name) {
    String lower = Ascii.toLowerCase(name);
    for (String part : PARTS) {
      if (lower.contains(part)) {
        return true;
      }
    }
    return WORDS.matcher(name).find();
  }
}
