package io.systole.console.access;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.console.http.Limits;
import io.systole.posix.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The tokens of programs: a private file of lines {@code HASH CREATED EXPIRES NAME USER}. */
public final class Tokens {

  private static final int COLUMNS = 5;

  /** A token without its key. */
  public record Token(String name, String user, Instant created, Instant expires) {}

  private final Path file;

  public Tokens(Path file) {
    this.file = file;
  }

  /** Stores a token and returns its key, which cannot be read again. */
  public synchronized String add(Token token) throws AdminException {
    if (!token.name().matches("[A-Za-z0-9._-]{1,64}")) {
      throw AdminException.usage(
          "'" + token.name() + "' cannot be the name of a token",
          "Use up to 64 letters, digits, dots, underscores and hyphens.");
    }
    if (!token.user().matches("[^\\s\\p{Cntrl}]{1,256}")) {
      throw AdminException.usage("'" + token.user() + "' cannot be the name of a user", "");
    }
    Map<String, Token> all = read();
    List<Token> own = all.values().stream().filter(one -> one.user().equals(token.user())).toList();
    if (own.stream().anyMatch(one -> one.name().equals(token.name()))) {
      throw new AdminException(
          AdminException.Kind.EXISTS,
          token.user() + " has a token '" + token.name() + "' already",
          "Delete it, or choose another name.");
    }
    if (own.size() >= Limits.MAX_PER_USER || all.size() >= Limits.MAX_OF_ALL_USERS) {
      throw AdminException.usage("there are too many tokens", "Delete those that are not in use.");
    }
    String key = "systole_" + Keys.random();
    all.put(Keys.hash(key), token);
    write(all);
    return key;
  }

  public synchronized void delete(String user, String name) throws AdminException {
    Map<String, Token> all = read();
    if (!all.values().removeIf(one -> one.user().equals(user) && one.name().equals(name))) {
      throw AdminException.noSuch("token of " + user + " named", name, List.of());
    }
    write(all);
  }

  public ImmutableList<Token> all() throws AdminException {
    return ImmutableList.copyOf(read().values());
  }

  Optional<User> find(String key) throws AdminException {
    return Optional.ofNullable(read().get(Keys.hash(key)))
        .filter(token -> Instant.now().isBefore(token.expires()))
        .map(token -> User.local(token.user()));
  }

  private Map<String, Token> read() throws AdminException {
    Map<String, Token> all = new LinkedHashMap<>();
    if (!Files.exists(file)) {
      return all;
    }
    try {
      Optional<String> exposure = PrivateFiles.exposure(file);
      if (exposure.isPresent()) {
        throw new IOException(exposure.get());
      }
      for (String line : Files.readAllLines(file)) {
        List<String> parts = Splitter.on(' ').splitToList(line);
        if (parts.size() != COLUMNS) {
          throw new IOException("a line of " + file + " is damaged");
        }
        all.put(
            parts.get(0),
            new Token(
                parts.get(3),
                parts.get(4),
                Instant.parse(parts.get(1)),
                Instant.parse(parts.get(2))));
      }
      return all;
    } catch (IOException | java.time.DateTimeException e) {
      throw new AdminException(
          AdminException.Kind.NO_INPUT, "the tokens cannot be used: " + e.getMessage(), "");
    }
  }

  private void write(Map<String, Token> all) throws AdminException {
    StringBuilder text = new StringBuilder();
    all.forEach((hash, one) ->
        text.append(
                String.join(
                    " ",
                    hash,
                    one.created().toString(),
                    one.expires().toString(),
                    one.name(),
                    one.user()))
            .append('\n'));
    try {
      PrivateFiles.durableFolder(Objects.requireNonNull(file.toAbsolutePath().getParent()));
      PrivateFiles.replace(file, text.toString());
    } catch (IOException e) {
      throw new AdminException(
          AdminException.Kind.CANNOT_CREATE, "cannot write " + file + ": " + e, "");
    }
  }
}
