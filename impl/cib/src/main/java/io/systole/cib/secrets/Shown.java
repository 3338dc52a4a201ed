package io.systole.cib.secrets;

import com.google.common.collect.Maps;
import io.systole.xml.Element;
import java.util.Collections;
import java.util.Map;

/**
 * Data in which each secret is replaced by its mark, {@link SecretNames#HIDDEN}. A value is secret
 * by the name of its setting, and a sentence no longer has that name. So code that makes words of
 * settings takes this type, and never has a secret to put into them.
 *
 * @param <T> the type of the data
 */
public final class Shown<T> {

  private final T data;

  private Shown(T data) {
    this.data = data;
  }

  /** A CIB, or an element of one. */
  public static Shown<Element> of(Element element) {
    return new Shown<>(SecretRule.STANDARD.element(element));
  }

  /** Settings by their names, such as parameters or node attributes. */
  public static Shown<Map<String, String>> of(Map<String, String> settings) {
    return new Shown<>(
        Collections.unmodifiableMap(Maps.transformEntries(settings, SecretRule.STANDARD::value)));
  }

  public T get() {
    return data;
  }
}
