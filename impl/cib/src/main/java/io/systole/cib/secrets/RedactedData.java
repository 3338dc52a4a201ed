package io.systole.cib.secrets;

import com.google.common.collect.Maps;
import io.systole.xml.Element;
import java.util.Collections;
import java.util.Map;

/**
 * Data in which each secret is replaced by {@link SecretNames#HIDDEN}. Only the name of a setting
 * shows that its value is secret. So secrets must be hidden before the values are put into a text.
 * Code that builds such text takes this type, and never sees a secret.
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
