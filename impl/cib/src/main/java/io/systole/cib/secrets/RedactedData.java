package io.systole.cib.secrets;

import com.google.common.collect.Maps;
import io.systole.xml.Element;
import java.util.Collections;
import java.util.Map;

/**
 * Data in which each secret is replaced by {@link SecretNames#HIDDEN}. Secrets are recognized by
 * the names of their settings, so they cannot be found later in a finished sentence. Code that
 * builds text from settings therefore takes this type, and never sees a secret.
 *
 * @param <T> the type of the data
 */
public final class RedactedData<T> {

  private final T data;

  private RedactedData(T data) {
    this.data = data;
  }

  /** Hides the secrets of a CIB, or of one of its elements. */
  public static RedactedData<Element> of(Element element) {
    return new RedactedData<>(SecretRedaction.STANDARD.element(element));
  }

  /** Hides the secrets in a map of settings, such as parameters or node attributes. */
  public static RedactedData<Map<String, String>> of(Map<String, String> settings) {
    return new RedactedData<>(
        Collections.unmodifiableMap(
            Maps.transformEntries(settings, SecretRedaction.STANDARD::value)));
  }

  public T get() {
    return data;
  }
}
