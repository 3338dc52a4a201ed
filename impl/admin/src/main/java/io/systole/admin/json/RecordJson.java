package io.systole.admin.json;

import io.systole.kernel.trace.Canonical;
import io.systole.xml.Element;

/** Writes a record as JSON. An {@link Element} in it is written as an {@link XmlTree}. */
public final class RecordJson {

  private RecordJson() {}

  /** The JSON text, on one line. */
  public static String of(Record value) {
    return Canonical.json(value, part -> part instanceof Element xml ? XmlTree.of(xml) : part);
  }
}
