package io.systole.console.access;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Longs;
import io.systole.admin.AdminException;
import io.systole.console.http.Limits;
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

/** The tokens of programs. A private file has their hashes. */
public final class Tokens {

  /** A token without its key. */
  public record Token(String name, String user, boolean readOnly, Instant expires) {

    /** A damaged token has expired. */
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
        .map(token -> new User(token.user(), Optional.empty(), token.readOnly()));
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
      for (Element token : Xml.parse(Files.readString(file)).children()) {
        all.put(token.attribute("hash", ""), Token.read(token));
      }
      return all;
    } catch (IOException | XmlException e) {
      throw new AdminException(
          AdminException.Kind.NO_INPUT, "the tokens cannot be used: " + e.getMessage(), "");
    }
  }

  private void write(Map<String, Token> all) throws AdminException {
    List<Element> tokens =
        all.entrySet().stream()
            .map(one -> one.getValue().written().with("hash", one.getKey()))
            .toList();
    try {
      PrivateFiles.durableFolder(Objects.requireNonNull(file.toAbsolutePath().getParent()));
      PrivateFiles.replace(file, Xml.writeIndented(Element.of("tokens").withChildren(tokens)));
    } catch (IOException e) {
      throw new AdminException(
          AdminException.Kind.CANNOT_CREATE, "cannot write " + file + ": " + e, "");
    }
  }
}
