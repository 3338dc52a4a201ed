package io.systole.node.secrets;

import com.google.common.collect.ImmutableSetMultimap;
import io.systole.node.config.NodeConfiguration;
import io.systole.posix.PrivateFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Parameter values that are kept out of the CIB, where every reader of the CIB would see them. The
 * CIB has {@link #ELSEWHERE} in their place. Each node stores them as Pacemaker does: the value in
 * {@code secrets/RESOURCE/PARAMETER}, and its hexadecimal MD5 digest in {@code PARAMETER.sign}.
 *
 * <p>Source: cibsecret(8) of Pacemaker.
 */
public final class Secrets implements SecretSource {

  /** The placeholder that the CIB has for a parameter whose value is stored outside it. */
  public static final String ELSEWHERE = "lrm://";

  private static final String SIGN = ".sign";

  /** The allowed names of resources and parameters, which become parts of paths. */
  private static final String NAME = "[A-Za-z0-9_][A-Za-z0-9_.:-]*";

  private final Path folder;
  private final Reader reader;

  /** Returns the text of a file, or nothing if there is no such file. */
  @FunctionalInterface
  public interface Reader {
    Optional<String> content(Path file) throws IOException;
  }

  /** A secret is missing, damaged or unreadable, or its name is invalid. */
  public static final class SecretException extends Exception {

    private static final long serialVersionUID = 1L;

    public SecretException(String message) {
      super(message);
    }
  }

  private Secrets(NodeConfiguration configuration, Reader reader) {
    this(folderIn(configuration.state()), reader);
  }

  private Secrets(Path folder, Reader reader) {
    this.folder = folder;
    this.reader = reader;
  }

  public static Path folderIn(Path state) {
    return state.resolve("secrets");
  }

  /** The secrets in a folder, such as Pacemaker's. */
  public static Secrets in(Path folder) {
    return new Secrets(folder, Secrets::content);
  }

  public static Secrets of(NodeConfiguration configuration) {
    return new Secrets(configuration, Secrets::content);
  }

  /** A node's secrets with a cache, so that monitors, stops and fencing work if the disk fails. */
  public static Secrets remembered(NodeConfiguration configuration) {
    return new Secrets(configuration, new FaultTolerantFileReader(Secrets::content));
  }

  public Path folder() {
    return folder;
  }

  /** Returns a secret's value, even if its digest does not match; empty if it is not stored. */
  public Optional<String> get(String resource, String parameter) throws SecretException {
    return read(resource, parameter).map(Stored::value);
  }

  @Override
  public String checked(String resource, String parameter) throws SecretException {
    String subject = "parameter " + parameter + " of " + resource + " is a secret ";
    Stored stored =
        read(resource, parameter)
            .orElseThrow(() -> new SecretException(subject + "that this node does not have"));
    if (!stored.intact()) {
      throw new SecretException(subject + "whose file is damaged");
    }
    return stored.value();
  }

  private record Stored(String value, boolean intact) {}

  /**
   * Reads a secret and checks its digest. The digest file is read both before and after the value,
   * so that a matching digest is found even during a concurrent {@link #set}.
   */
  private Optional<Stored> read(String resource, String parameter) throws SecretException {
    try {
      Optional<String> before = reader.content(sign(resource, parameter));
      Optional<String> stored = reader.content(file(resource, parameter));
      Optional<String> next = reader.content(nextSign(resource, parameter));
      List<String> digests =
          Stream.of(before, next, reader.content(sign(resource, parameter)))
              .flatMap(Optional::stream)
              .map(String::strip)
              .toList();
      // Pacemaker ends the file with a line feed that is no part of the value or its digest.
      return stored.map(text ->
          Stream.of(text, text.replaceFirst("\\n\\z", ""))
              .filter(value -> digests.contains(digest(value)))
              .map(value -> new Stored(value, true))
              .findFirst()
              .orElse(new Stored(text, false)));
    } catch (IOException e) {
      throw unreadable(resource, parameter, e);
    }
  }

  private static Optional<String> content(Path file) throws IOException {
    try {
      return Optional.of(Files.readString(file));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  /** Maps each resource to the names of its secret parameters that are stored on this node. */
  public ImmutableSetMultimap<String, String> names() throws SecretException {
    // Use notExists, so that an inaccessible folder is an error and does not count as empty.
    if (Files.notExists(folder)) {
      return ImmutableSetMultimap.of();
    }
    try (Stream<Path> files = Files.walk(folder, 2, FileVisitOption.FOLLOW_LINKS)) {
      return files
          .map(folder::relativize)
          .filter(path -> path.getNameCount() == 2 && !path.toString().endsWith(SIGN))
          .filter(path -> path.toString().matches(NAME + "/" + NAME))
          .sorted()
          .collect(
              ImmutableSetMultimap.toImmutableSetMultimap(
                  path -> path.getName(0).toString(), path -> path.getName(1).toString()));
    } catch (IOException | UncheckedIOException e) {
      SecretException told =
          new SecretException("the secrets in " + folder + " are out of reach: " + e);
      told.initCause(e);
      throw told;
    }
  }

  /**
   * Stores a secret on disk, readable only by this user. Each value has a checksum file. The new
   * checksum goes to a temporary file before the value is written. Readers accept the old or the
   * new checksum, so a crash in between leaves the secret valid.
   */
  public void set(String resource, String parameter, String value) throws SecretException {
    try {
      Path next = nextSign(resource, parameter);
      PrivateFiles.durableFolder(ofResource(resource));
      PrivateFiles.replace(next, digest(value));
      PrivateFiles.replace(file(resource, parameter), value);
      PrivateFiles.rename(next, sign(resource, parameter));
    } catch (IOException e) {
      throw unreadable(resource, parameter, e);
    }
  }

  /** Removes a value; it is no error if there is none. */
  public void delete(String resource, String parameter) throws SecretException {
    try {
      Files.deleteIfExists(file(resource, parameter));
      Files.deleteIfExists(sign(resource, parameter));
      Files.deleteIfExists(nextSign(resource, parameter));
      Path directory = ofResource(resource);
      if (Files.isDirectory(directory) && isEmpty(directory)) {
        Files.delete(directory);
      }
    } catch (IOException e) {
      throw unreadable(resource, parameter, e);
    }
  }

  private static boolean isEmpty(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.findAny().isEmpty();
    }
  }

  private Path ofResource(String resource) throws SecretException {
    return folder.resolve(checkedName(resource));
  }

  private Path file(String resource, String parameter) throws SecretException {
    return ofResource(resource).resolve(checkedName(parameter));
  }

  /** Returns {@code name}, or throws if it is not safe to use as a file name. */
  public static String checkedName(String name) throws SecretException {
    if (!name.matches(NAME)) {
      throw new SecretException("'" + name + "' can't be the name of a secret's file");
    }
    return name;
  }

  private Path sign(String resource, String parameter) throws SecretException {
    return file(resource, parameter).resolveSibling(parameter + SIGN);
  }

  private Path nextSign(String resource, String parameter) throws SecretException {
    return file(resource, parameter).resolveSibling("." + parameter + SIGN);
  }

  private static SecretException unreadable(String resource, String parameter, IOException e) {
    SecretException told =
        new SecretException(
            "the secret " + parameter + " of " + resource + " is out of reach: " + e);
    told.initCause(e);
    return told;
  }

  /** The hexadecimal MD5 digest of a value, as stored in its {@code .sign} file. */
  public static String digest(String value) {
    try {
      MessageDigest md5 = MessageDigest.getInstance("MD5");
      return HexFormat.of().formatHex(md5.digest(value.getBytes(StandardCharsets.UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has MD5", e);
    }
  }
}
