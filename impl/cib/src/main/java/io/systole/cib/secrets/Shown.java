package io.systole.cib.secrets;

import com.google.common.collect.Maps;
import io.systole.xml.Element;
import java.util.Collections;
import java.util.Map;

/**
 * Data in which each secret is replaced by {@link SecretNames#HIDDEN}. A secret is recognized by
 * the name of its setting, and that name is lost once the value is in a sentence. So code that
 * builds text from settings takes this type, and never sees a secret.
 *
 * @param <T> the type of the data
 */
public final class Shown<T> {

  private final T data;

  private Shown(T data) {
    this.data = data;
  }

  /** Hides the secrets of a CIB, or of one of its elements. */
  public static Shown<Element> of(Element element) {
    return new Shown<>(SecretRule.STANDARD.element(element));
  }

  /** Hides the secrets of settings by name, such as parameters or node attributes. */
  public static Shown<Map<String, String>> of(Map<String, String> settings) {
    return new Shown<>(
        Collections.unmodifiableMap(Maps.transformEntries(settings, SecretRule.STANDARD::value)));
  }

  public T get() {
    return data;
  }
}
