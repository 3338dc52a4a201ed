package io.systole.node.snapshots;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.cib.values.Values;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import io.systole.xml.XmlLimits;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** Encodes a snapshot file: gzip of one line with {@code <summary>}, followed by the CIB. */
public final class SnapshotCodec {

  private static final int BUFFER_BYTES = 8192;

  private SnapshotCodec() {}

  /** Compresses a snapshot. The CIB is streamed, so its text is never in memory as a whole. */
  public static byte[] pack(Snapshot snapshot) throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (Writer out =
        new OutputStreamWriter(
            new GZIPOutputStream(packed, BUFFER_BYTES), StandardCharsets.UTF_8)) {
      Xml.write(write(snapshot.summary()), out);
      out.write('\n');
      Xml.write(snapshot.cib(), out);
      out.write('\n');
    }
    return packed.toByteArray();
  }

  /**
   * Reads a whole file.
   *
   * @throws IOException if the file is truncated or damaged
   */
  public static Snapshot unpack(byte[] packed) throws IOException {
    try (InputStream in = open(packed)) {
      return new Snapshot(firstLine(in), Xml.parse(in, XmlLimits.FILE));
    } catch (XmlException e) {
      throw new IOException("it has no CIB: " + e.getMessage(), e);
    }
  }

  static Snapshot.Summary summary(byte[] packed) throws IOException {
    try (InputStream in = open(packed)) {
      return firstLine(in);
    }
  }

  static Element write(Snapshot.Summary summary) {
    Element.Builder xml =
        Element.builder("summary")
            .attribute("now", summary.nowSeconds())
            .attribute("version", summary.version())
            .attribute("dc", summary.dc())
            .attribute("quorate", Boolean.toString(summary.quorate()))
            .attribute("graph", summary.graph())
            .attribute("omitted", summary.omitted())
            .children(named("member", summary.members()));
    for (Snapshot.Decision one : summary.decisions()) {
      xml.child(
          Element.of("decision", "text", one.text(), "goal", one.goal())
              .withChildren(named("subject", one.subjects())));
    }
    for (Snapshot.FailureAge one : summary.ages()) {
      xml.child(
          Element.builder("failure")
              .attribute("node-id", one.nodeId())
              .attribute("date", one.dateSeconds())
              .attribute("age", one.ageSeconds())
              .build());
    }
    return xml.build();
  }

  static Snapshot.Summary read(Element xml) {
    return new Snapshot.Summary(
        number(xml, "now"),
        xml.attribute("version", ""),
        xml.attribute("dc", ""),
        Values.isTrue(xml.attribute("quorate", "")),
        names(xml, "member"),
        xml.attribute("graph", ""),
        xml.children("decision").stream()
            .map(one ->
                new Snapshot.Decision(
                    one.attribute("text", ""), names(one, "subject"), one.attribute("goal", "")))
            .collect(toImmutableList()),
        Math.clamp(number(xml, "omitted"), 0, Integer.MAX_VALUE),
        xml.children("failure").stream()
            .map(one ->
                new Snapshot.FailureAge(
                    one.attribute("node-id", ""), number(one, "date"), number(one, "age")))
            .collect(toImmutableList()));
  }

  static long number(Element xml, String attribute) {
    return Values.strictNumber(xml.attribute(attribute, "")).orElse(0L);
  }

  private static InputStream open(byte[] packed) throws IOException {
    return new BufferedInputStream(
        new GZIPInputStream(new ByteArrayInputStream(packed), BUFFER_BYTES));
  }

  private static Snapshot.Summary firstLine(InputStream in) throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0 || line.size() > XmlLimits.MESSAGE.maxBytes()) {
        throw new IOException("its first line has no end");
      }
      line.write(next);
    }
    try {
      return read(Xml.parse(line.toByteArray(), XmlLimits.MESSAGE));
    } catch (XmlException e) {
      throw new IOException("it has no summary: " + e.getMessage(), e);
    }
  }

  private static List<Element> named(String tag, List<String> names) {
    return names.stream().map(name -> Element.of(tag, "name", name)).toList();
  }

  private static ImmutableList<String> names(Element xml, String tag) {
    return xml.children(tag).stream()
        .map(one -> one.attribute("name", ""))
        .collect(toImmutableList());
  }
}
