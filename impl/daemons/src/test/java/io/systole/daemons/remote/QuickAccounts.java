package io.systole.daemons.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import com.google.common.primitives.Bytes;
import com.google.common.primitives.Ints;
import java.util.Base64;

/** Accounts whose check takes no time. A real one takes seconds without the optimising compiler. */
public final class QuickAccounts {
  private QuickAccounts() {}

  /** A line of the file, with one iteration of PBKDF2. */
  public static String line(String user, String password) {
    byte[] salt = user.getBytes(UTF_8);
    byte[] hash =
        Hashing.hmacSha256(password.getBytes(UTF_8))
            .hashBytes(Bytes.concat(salt, Ints.toByteArray(1)))
            .asBytes();
    Base64.Encoder base64 = Base64.getEncoder();
    return String.join(":", user, "1", base64.encodeToString(salt), base64.encodeToString(hash));
  }
}
