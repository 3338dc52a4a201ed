package io.systole.admin.secrets;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.cib.SecretNames;
import io.systole.node.secrets.Secrets;
import io.systole.xml.Element;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Removes secrets: by the names of parameters, and wherever else their values appear. */
public final class Redaction {
  /** Shorter values would hide ordinary words and numbers. */
  private static final int SHORTEST = 4;

  private static final Pattern SETTING =
      Pattern.compile("(?<![\\w-])([\\w-]++)=(\"[^\"]*\"|[^\\s,\"]+)");
  private static final Pattern OPTION =
      Pattern.compile(
          "(?<![\\w-])(--[\\w-]++)([ \\t]++)"
              + "('[^']*'|&quot;.*?&quot;|\"[^\"=<>]*\"|[^\\s\"-][^\\s\"]*)");
  private static final Pattern LOGIN = Pattern.compile("(?<=://)[^/@\\s:]+:[^/@\\s]+(?=@)");

  private final Set<String> values =
      new TreeSet<>(
          Comparator.comparingInt(String::length)
              .reversed()
              .thenComparing(Comparator.naturalOrder()));

  private final Predicate<String> further;

  /**
   * @param further the names that are secret beside those of {@link SecretNames}
   */
  public Redaction(Predicate<String> further) {
    this.further = further;
  }

  public boolean isSecret(String name) {
    return SecretNames.isSecret(name) || further.test(name);
  }

  void learn(String secret) {
    if (secret.length() >= SHORTEST && !secret.equals(Secrets.ELSEWHERE)) {
      values.add(secret);
    }
  }

  /** Learns the secrets that are stored in a folder. */
  public void learnFiles(Path folder) throws AdminException {
    try (Stream<Path> all = Files.exists(folder) ? Files.walk(folder) : Stream.empty()) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        learn(new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip());
      }
    } catch (IOException | UncheckedIOException e) {
      throw new AdminException(
          Kind.NOT_ALLOWED,
          "the secrets can't be read, so they could not be hidden: " + e,
          "Run this as root.");
    }
  }

  /** A CIB without its secrets, which are learned, and without the digests that include them. */
  public Element of(Element element) {
    Element open = element.withChildren(element.children().stream().map(this::of).toList());
    String name = element.attribute("name", "");
    if (element.has("value") && (isSecret(name) || name.equals("#digests-all"))) {
      learn(element.attribute("value", ""));
      return open.with("value", SecretNames.HIDDEN);
    }
    return open.without("op-digest").without("op-restart-digest");
  }

  public String of(String text) {
    String open = text;
    for (String value : values) {
      open = open.replace(value, SecretNames.HIDDEN);
    }
    open = LOGIN.matcher(open).replaceAll(SecretNames.HIDDEN);
    open =
        OPTION
            .matcher(open)
            .replaceAll(option ->
                Matcher.quoteReplacement(
                    isSecret(option.group(1))
                        ? option.group(1) + option.group(2) + SecretNames.HIDDEN
                        : option.group()));
    return SETTING
        .matcher(open)
        .replaceAll(pair -> Matcher.quoteReplacement(setting(pair.group(1), pair.group(2))));
  }

  private String setting(String name, String value) {
    String quote = value.startsWith("\"") ? "\"" : "";
    String bare = value.replace("\"", "");
    if (isSecret(name)) {
      return name + "=" + quote + SecretNames.HIDDEN + quote;
    }
    return name + "=" + quote + (quote.isEmpty() || !bare.contains("=") ? bare : of(bare)) + quote;
  }
}
