package io.systole.console.access;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Longs;
import io.systole.admin.AdminException;
import io.systole.console.http.ConsoleLimits;
import io.systole.posix.PrivateFiles;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The API tokens for programs. A private file stores the hashes of their keys. */
public final class Tokens {

  /** The version of the file's format. Version 1 stored no version number and no uids. */
  private static final String FORMAT = "2";

  /** A token's attributes, without its secret key. */
  public record Token(String name, String user, boolean readOnly, Instant expires) {

    /** Parses a token. A token without a valid expiry time counts as expired. */
    static Token read(Element token) {
      Long expires = Longs.tryParse(token.attribute("expires", ""));
      return new Token(
          token.attribute("name", ""),
          token.attribute("user", ""),
          !token.attribute("read-only", "").equals("false"),
          Instant.ofEpochMilli(expires == null ? 0 : expires));
    }

    Element written() {
      return Element.of("token", "name", name, "user", user)
          .with("read-only", Boolean.toString(readOnly))
          .with("expires", Long.toString(expires.toEpochMilli()));
    }
  }

  /** A token with its user's uid. The uid is empty if the file has format 1. */
  private record Stored(Token token, String uid) {}

  private final Path file;

  public Tokens(Path file) {
    this.file = file;
  }

  /** Stores a token and returns its key, which cannot be read again. */
  public synchronized String add(Token token, String uid) throws AdminException {
    if (!token.name().matches("[A-Za-z0-9._-]{1,64}")) {
      throw AdminException.usage(
          "'" + token.name() + "' cannot be the name of a token",
          "Use up to 64 letters, digits, dots, underscores and hyphens.");
    }
    Map<String, Stored> all = read();
    List<Token> own =
        all.values().stream()
            .map(Stored::token)
            .filter(one -> one.user().equals(token.user()))
            .toList();
    if (own.stream().anyMatch(one -> one.name().equals(token.name()))) {
      throw new AdminException(
          AdminException.Kind.EXISTS,
          token.user() + " has a token '" + token.name() + "' already",
          "Delete it, or choose another name.");
    }
    if (own.size() >= ConsoleLimits.MAX_PER_USER || all.size() >= ConsoleLimits.MAX_OF_ALL_USERS) {
      throw AdminException.usage("there are too many tokens", "Delete those that are not in use.");
    }
    String key = "systole_" + RandomSecretKeys.random();
    all.put(RandomSecretKeys.hash(key), new Stored(token, uid));
    write(all);
    return key;
  }

  public synchronized void delete(String user, String name) throws AdminException {
    Map<String, Stored> all = read();
    if (!all.values()
        .removeIf(one -> one.token().user().equals(user) && one.token().name().equals(name))) {
      throw AdminException.noSuch("token of " + user + " named", name, List.of());
    }
    write(all);
  }

  public ImmutableList<Token> all() throws AdminException {
    return read().values().stream().map(Stored::token).collect(toImmutableList());
  }

  Optional<User> find(String key) throws AdminException {
    return Optional.ofNullable(read().get(RandomSecretKeys.hash(key)))
        .filter(one -> Instant.now().isBefore(one.token().expires()))
        .map(one -> new User(one.token().user(), false, one.uid(), one.token().readOnly()));
  }

  /**
   * Deletes the tokens whose user was removed or now has another uid. A token that was stored
   * without a uid (file format 1) gets the user's current uid.
   */
  synchronized void follow(LocalUsers users) throws AdminException, IOException {
    Map<String, Stored> all = read();
    Map<String, Stored> kept = new LinkedHashMap<>();
    for (Map.Entry<String, Stored> entry : all.entrySet()) {
      Stored one = entry.getValue();
      users
          .uid(one.token().user())
          .filter(uid -> one.uid().isEmpty() || uid.equals(one.uid()))
          .ifPresent(uid -> kept.put(entry.getKey(), new Stored(one.token(), uid)));
    }
    if (!kept.equals(all)) {
      write(kept);
    }
  }

  private Map<String, Stored> read() throws AdminException {
    Map<String, Stored> all = new LinkedHashMap<>();
    if (!Files.exists(file)) {
      return all;
    }
    try {
      Optional<String> exposure = PrivateFiles.exposure(file);
      if (exposure.isPresent()) {
        throw new IOException(exposure.get());
      }
      for (Element token : Xml.parse(Files.readString(file)).children()) {
        all.put(
            token.attribute("hash", ""), new Stored(Token.read(token), token.attribute("uid", "")));
      }
      return all;
    } catch (IOException | XmlException e) {
      throw new AdminException(
          AdminException.Kind.NO_INPUT, "the tokens cannot be used: " + e.getMessage(), "");
    }
  }

  private void write(Map<String, Stored> all) throws AdminException {
    List<Element> tokens =
        all.entrySet().stream()
            .map(one ->
                one.getValue()
                    .token()
                    .written()
                    .with("uid", one.getValue().uid())
                    .with("hash", one.getKey()))
            .toList();
    try {
      PrivateFiles.durableFolder(Objects.requireNonNull(file.toAbsolutePath().getParent()));
      PrivateFiles.replace(
          file, Xml.writeIndented(Element.of("tokens", "format", FORMAT).withChildren(tokens)));
    } catch (IOException e) {
      throw new AdminException(
          AdminException.Kind.CANNOT_CREATE, "cannot write " + file + ": " + e, "");
    }
  }
}
