package io.systole.admin.cib;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.cib.secrets.SecretNames;
import io.systole.cib.secrets.SecretRedaction;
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
import java.util.stream.Stream;

/**
 * Masks secrets: those that {@link SecretRedaction} finds, and every other copy of their values.
 */
public final class Redaction {
  /** The least length of a secret to search for. Shorter ones would match ordinary words. */
  private static final int SHORTEST = 4;

  /** The XML attributes of a CIB whose free text can contain a copy of a secret. */
  private static final ImmutableList<String> FREE_TEXTS =
      ImmutableList.of("value", "exit-reason", "description", "options", "run-command");

  private final Set<String> values =
      new TreeSet<>(
          Comparator.comparingInt(String::length)
              .reversed()
              .thenComparing(Comparator.naturalOrder()));

  private final SecretRedaction rule;

  /** Masks parameters with well-known secret names, and those whose name the predicate accepts. */
  public Redaction(Predicate<String> further) {
    rule = new SecretRedaction(further);
  }

  public boolean isSecret(String name) {
    return rule.isSecret(name);
  }

  void learn(String secret) {
    if (secret.length() >= SHORTEST && !secret.equals(Secrets.ELSEWHERE)) {
      values.add(secret);
    }
  }

  /** Reads the secrets in a folder's files, so that their values are masked from then on. */
  public void learnFiles(Path folder) throws AdminException {
    try (Stream<Path> all = Files.notExists(folder) ? Stream.empty() : Files.walk(folder)) {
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

  /** Returns a CIB without secrets and parameter digests, and remembers the secrets found. */
  public Element of(Element element) {
    learnAll(element);
    return hidden(element);
  }

  public void learnAll(Element element) {
    element.descendants().flatMap(part -> rule.secrets(part).stream()).forEach(this::learn);
  }

  /**
   * Masks the secrets in a CIB's parameters and free texts. Ids and names are kept, even if they
   * equal a password. The masked parameters do not match the digests in the history. The caller
   * must replace those digests before planning.
   */
  public Element values(Element cib) {
    learnAll(cib);
    return hiddenValues(cib, false);
  }

  /** Masks secrets only in the error texts of agents, the XML attribute {@code exit-reason}. */
  public Element exitReasons(Element cib) {
    learnAll(cib);
    return hiddenReasons(cib);
  }

  public String of(String text) {
    String open = text;
    for (String value : values) {
      open = open.replace(value, SecretNames.HIDDEN);
    }
    return rule.text(open);
  }

  private Element hiddenReasons(Element element) {
    Element open =
        element.withChildren(element.children().stream().map(this::hiddenReasons).toList());
    return open.attribute("exit-reason")
        .map(reason -> open.with("exit-reason", of(reason)))
        .orElse(open);
  }

  private Element hiddenValues(Element element, boolean inSet) {
    boolean set = element.is("instance_attributes");
    Element open =
        rule.attributes(element)
            .withChildren(element.children().stream().map(one -> hiddenValues(one, set)).toList());
    for (String name : FREE_TEXTS) {
      if (open.has(name) && (inSet || open.is("recipient") || !name.equals("value"))) {
        open = open.with(name, of(open.attribute(name, "")));
      }
    }
    return open.text().isEmpty() ? open : open.toBuilder().text(of(open.text())).build();
  }

  private Element hidden(Element element) {
    Element open =
        rule.attributes(element)
            .withChildren(element.children().stream().map(this::hidden).toList());
    if (open.attribute("name", "").matches("#digests-(all|secure)")) {
      return open.with("value", SecretNames.HIDDEN);
    }
    return open.attribute("exit-reason")
        .map(reason -> open.with("exit-reason", of(reason)))
        .orElse(open)
        .without("op-digest")
        .without("op-restart-digest")
        .without("op-secure-digest");
  }
}
