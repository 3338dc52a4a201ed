package io.systole.node.access;

import com.google.common.base.Splitter;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.HashCode;
import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import com.google.common.primitives.Ints;
import io.systole.posix.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * The accounts that may log in from other machines. Their file has lines {@code
 * USER:ITERATIONS:SALT:HASH}. The hash is PBKDF2 with HMAC-SHA-256; salt and hash are in base64.
 * The file is read at each login, so a change applies at once. The CIB's ACLs decide what a user
 * may do.
 */
public final class RemoteAccounts {

  /** The PBKDF2 iterations for new passwords. Existing accounts keep their own count. */
  private static final int ITERATIONS = 600_000;

  private static final int MAX_ITERATIONS = 10_000_000;
  private static final int BYTES = 32;

  /** A dummy account, so that checking a password takes the usual time even without accounts. */
  private static final String NOBODY = "nobody:" + ITERATIONS + ":AAAA:AAAA";

  private static final int MAX_REMEMBERED = 1024;

  private final Path file;

  /**
   * Caches successful logins, because checking a password is slow. Clients such as etcdctl log in
   * for each call, and allow only two seconds for that. The entries are hashed with a secret key.
   */
  private final Cache<HashCode, Boolean> matched =
      CacheBuilder.newBuilder().maximumSize(MAX_REMEMBERED).build();

  private final HashFunction keyed = Hashing.hmacSha256(random());

  public RemoteAccounts(Path file) {
    this.file = file;
  }

  /** Creates the line for the accounts file that lets this user log in with this password. */
  public static String line(String user, String password) {
    byte[] salt = random();
    Base64.Encoder base64 = Base64.getEncoder();
    return String.join(
        ":",
        user,
        Integer.toString(ITERATIONS),
        base64.encodeToString(salt),
        base64.encodeToString(hash(password, ITERATIONS, salt)));
  }

  /**
   * Whether the user exists and the password is correct.
   *
   * @throws IOException if the accounts file is unreadable, or if everyone can read or change it
   */
  public boolean admits(String user, String password) throws IOException {
    checkPrivate();
    List<String> lines =
        Files.readAllLines(file).stream()
            .filter(line -> !line.startsWith("#") && line.contains(":"))
            .toList();
    Optional<String> found = lines.stream().filter(line -> line.startsWith(user + ":")).findFirst();
    // Hash an unknown user's password too, so that the timing does not reveal who exists.
    String compared = found.orElse(lines.isEmpty() ? NOBODY : lines.getFirst());
    HashCode attempt = keyed.hashUnencodedChars(user + "\n" + compared + "\n" + password);
    boolean admitted =
        matched.getIfPresent(attempt) != null
            || (matches(compared, password) && found.isPresent() && !user.isEmpty());
    if (admitted) {
      matched.put(attempt, true);
    }
    return admitted;
  }

  /** The line of a user's account. It changes with the password. */
  public Optional<String> entry(String user) throws IOException {
    return Files.readAllLines(file).stream()
        .filter(line -> !line.startsWith("#") && line.startsWith(user + ":"))
        .findFirst();
  }

  /**
   * Returns the user's line of the accounts file, for use as the key that signs login tokens. Nodes
   * with the same file thus have the same key.
   *
   * @throws IOException if the file is unreadable, or if everyone can read or change it
   */
  public Optional<String> secret(String user) throws IOException {
    checkPrivate();
    return entry(user).map(String::strip);
  }

  private void checkPrivate() throws IOException {
    Optional<String> exposure = PrivateFiles.exposure(file);
    if (exposure.isPresent()) {
      throw new IOException("nobody may log in, since " + exposure.get());
    }
  }

  private static byte[] random() {
    byte[] bytes = new byte[BYTES];
    new SecureRandom().nextBytes(bytes);
    return bytes;
  }

  private static boolean matches(String line, String password) throws IOException {
    List<String> parts = Splitter.on(':').splitToList(line);
    Integer iterations = parts.size() == 4 ? Ints.tryParse(parts.get(1)) : null;
    if (iterations == null || iterations < 1 || iterations > MAX_ITERATIONS) {
      throw new IOException("the account of " + parts.getFirst() + " is no USER:NUMBER:SALT:HASH");
    }
    try {
      byte[] salt = Base64.getDecoder().decode(parts.get(2));
      byte[] wanted = Base64.getDecoder().decode(parts.get(3));
      return MessageDigest.isEqual(wanted, hash(password, iterations, salt));
    } catch (IllegalArgumentException e) {
      throw new IOException("the account of " + parts.getFirst() + " is no base64", e);
    }
  }

  private static byte[] hash(String password, int iterations, byte[] salt) {
    try {
      return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
          .generateSecret(new PBEKeySpec(password.toCharArray(), salt, iterations, BYTES * 8))
          .getEncoded();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has PBKDF2", e);
    }
  }
}
