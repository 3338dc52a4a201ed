package io.systole.cib.history;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/** The digest that Pacemaker keeps of an operation's parameters, as in {@code op-digest}. */
public final class ParameterDigest {

  @SuppressWarnings("deprecation") // the format of the history demands it
  private static final HashFunction MD5 = Hashing.md5();

  private ParameterDigest() {}

  /** The digest as 32 hexadecimal digits. The order of the parameters does not count. */
  public static String of(Map<String, String> parameters) {
    Element element = Element.builder("parameters").attributes(new TreeMap<>(parameters)).build();
    return MD5.hashString(" " + Xml.write(element) + "\n", StandardCharsets.UTF_8).toString();
  }
}
