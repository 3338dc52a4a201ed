package io.systole.admin.json;

import io.systole.kernel.trace.CanonicalJson;
import io.systole.xml.Element;
import java.util.function.UnaryOperator;

/** Writes a record as JSON. An {@link Element} in it is written as an {@link XmlTree}. */
public final class RecordJson {

  private RecordJson() {}

  public static String of(Record value) {
    return CanonicalJson.json(value, RecordJson::written);
  }

  /** The JSON text on one line, after {@code shown} has been applied to each value. */
  public static String of(Record value, UnaryOperator<Object> shown) {
    return CanonicalJson.json(value, part -> written(shown.apply(part)));
  }

  /** Converts XML, and clamps infinite numbers, which JSON lacks, to the largest finite value. */
  private static Object written(Object part) {
    return switch (part) {
      case Element xml -> XmlTree.of(xml);
      case Double number -> Math.clamp(number, -Double.MAX_VALUE, Double.MAX_VALUE);
      default -> part;
    };
  }
}
