package io.systole.node.secrets;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.edit.PatchChange;
import io.systole.cib.options.NvPair;
import io.systole.cib.secrets.SecretNames;
import io.systole.cib.secrets.SecretRedaction;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Replaces secrets in messages and CIB changes with {@link SecretNames#HIDDEN} before they are
 * shown to people. {@link SecretRedaction} defines what a secret is. If a change sets the value of
 * an {@code <nvpair>} without giving its name, the value is hidden to be safe.
 */
public final class SecretRedactor {

  private static final String NAME = "name";
  private static final String VALUE = "value";
  private static final String PAIR = NvPair.TAG;

  private SecretRedactor() {}

  /**
   * Hides the secrets in an XML element, a CIB change, a map or a string. Any other object, such as
   * a list or a record, is returned unchanged, so the caller must pass its parts one by one.
   */
  public static Object in(Object value) {
    return switch (value) {
      case Element element -> element(element, false);
      case PatchChange.Modify modify -> modify(modify);
      case CibEdit.At at when SecretNames.isSecret(at.path()) ->
          new CibEdit.At(at.path(), at.way(), at.element().map(e -> element(e, true)), at.all());
      case Map<?, ?> map -> map(map);
      case String text -> SecretRedaction.STANDARD.text(text);
      default -> value;
    };
  }

  private static Map<?, ?> map(Map<?, ?> map) {
    if (map.keySet().stream().noneMatch(SecretRedactor::isSecret)) {
      return map;
    }
    Map<Object, Object> shown = new LinkedHashMap<>();
    map.forEach((key, value) -> shown.put(key, isSecret(key) ? SecretNames.HIDDEN : value));
    return shown;
  }

  private static boolean isSecret(Object key) {
    return key instanceof String name && SecretNames.isSecret(name);
  }

  private static PatchChange.Modify modify(PatchChange.Modify modify) {
    boolean secret = isSecretChange(modify.path().toString(), modify.result());
    if (!secret || !modify.attributes().containsKey(VALUE)) {
      return modify;
    }
    Map<String, Optional<String>> shown = new LinkedHashMap<>(modify.attributes());
    shown.put(VALUE, Optional.of(SecretNames.HIDDEN));
    return new PatchChange.Modify(modify.path(), ImmutableSortedMap.copyOf(shown), modify.result());
  }

  private static boolean isSecretPair(Element element) {
    return element
        .attribute(NAME)
        .map(SecretNames::isSecret)
        .orElse(element.is(PAIR) && element.has(VALUE));
  }

  private static Element element(Element element, boolean secret) {
    boolean here = secret || isSecretPair(element) || isSecretChange(element);
    Element shown =
        SecretRedaction.STANDARD.attributes(
            here && element.has(VALUE) ? element.with(VALUE, SecretNames.HIDDEN) : element);
    boolean below = secret || isSecretChange(element);
    return shown.withChildren(
        element.children().stream().map(child -> element(child, below)).toList());
  }

  private static boolean isSecretChange(Element element) {
    return element.is("change")
        && isSecretChange(
            element.attribute("path", ""),
            element.child("change-result").flatMap(all -> all.children().stream().findFirst()));
  }

  /** Whether a CIB change affects a secret, judged by its path or by the resulting element. */
  private static boolean isSecretChange(String path, Optional<Element> result) {
    return SecretNames.isSecret(path)
        || result
            .map(SecretRedactor::isSecretPair)
            .orElse(path.substring(path.lastIndexOf('/') + 1).startsWith(PAIR));
  }
}
