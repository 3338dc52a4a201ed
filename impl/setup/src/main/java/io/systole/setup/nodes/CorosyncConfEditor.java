package io.systole.setup.nodes;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Longs;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.cluster.corosync.CorosyncConf;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Edits the lines of a {@code corosync.conf}. Comments and all other lines keep their bytes. */
final class CorosyncConfEditor {

  private static final String HIGHEST_ID = "# Highest nodeid so far, for 'systole node add': ";

  private static final String DEFAULT_INDENT = "  ";

  private final ImmutableList<String> lines;
  private final CorosyncConf conf;

  /** A section, with the numbers of the lines of its braces. */
  private record Span(String path, int open, int close) {}

  private CorosyncConfEditor(List<String> lines) throws AdminException {
    this.lines = ImmutableList.copyOf(lines);
    try {
      this.conf = CorosyncConf.parse(new String(bytes(), StandardCharsets.UTF_8));
    } catch (CorosyncConf.MalformedException e) {
      throw malformed(e);
    }
  }

  static CorosyncConfEditor of(byte[] bytes) throws AdminException {
    return new CorosyncConfEditor(
        Splitter.on('\n').splitToList(new String(bytes, StandardCharsets.ISO_8859_1)));
  }

  byte[] bytes() {
    return String.join("\n", lines).getBytes(StandardCharsets.ISO_8859_1);
  }

  CorosyncConf conf() {
    return conf;
  }

  ImmutableList<CorosyncConf.Node> nodes() throws AdminException {
    try {
      return conf.nodes();
    } catch (CorosyncConf.MalformedException e) {
      throw malformed(e);
    }
  }

  /** The value of a key such as {@code quorum.device.votes}. */
  Optional<String> value(String key) {
    return Optional.ofNullable(conf.values().get(key));
  }

  /** The highest id of a present or former node. */
  long highestId() throws AdminException {
    long highest = nodes().stream().mapToLong(CorosyncConf.Node::id).max().orElse(0);
    for (String line : lines) {
      if (line.startsWith(HIGHEST_ID)) {
        Long recorded = Longs.tryParse(line.substring(HIGHEST_ID.length()).strip());
        highest = Math.max(highest, recorded == null ? 0 : recorded);
      }
    }
    return highest;
  }

  /** Appends a node, with the indentation and the link numbers of the last node. */
  CorosyncConfEditor withNode(NewClusterSettings.Place place, long id) throws AdminException {
    Span last = last("nodelist.node");
    String outer = indent(lines.get(last.open()));
    String inner = innerIndent(last);
    List<String> node = new ArrayList<>();
    node.add(outer + "node {");
    node.add(inner + "name: " + place.node());
    node.add(inner + "nodeid: " + id);
    List<Integer> links = nodes().getLast().links().keySet().asList();
    for (int at = 0; at < links.size(); at++) {
      node.add(inner + "ring" + links.get(at) + "_addr: " + place.addresses().get(at));
    }
    node.add(outer + "}");
    List<String> edited = new ArrayList<>(lines);
    edited.addAll(last.close() + 1, node);
    return new CorosyncConfEditor(edited);
  }

  /** Removes a node. The highest id ever used is noted in the file, so that no id is reused. */
  CorosyncConfEditor withoutNode(long id) throws AdminException {
    List<String> edited = new ArrayList<>(lines);
    List<Span> spans = spans().stream().filter(s -> s.path().equals("nodelist.node")).toList();
    List<CorosyncConf.Node> nodes = nodes();
    for (int at = spans.size() - 1; at >= 0; at--) {
      if (nodes.get(at).id() == id) {
        edited.subList(spans.get(at).open(), spans.get(at).close() + 1).clear();
      }
    }
    edited.add(last("nodelist").open(), HIGHEST_ID + highestId());
    int kept = last("nodelist").open();
    for (int at = edited.size() - 1; at >= 0; at--) {
      if (at != kept && edited.get(at).startsWith(HIGHEST_ID)) {
        edited.remove(at);
      }
    }
    return new CorosyncConfEditor(edited);
  }

  /** Sets a key in a section such as {@code quorum.device}. An empty value removes the key. */
  CorosyncConfEditor withValue(String section, String key, Optional<String> value)
      throws AdminException {
    if (value(section + "." + key).equals(value)) {
      return this;
    }
    List<String> edited = new ArrayList<>(lines);
    Span last = last(section);
    List<Integer> old =
        spans().stream()
            .filter(span -> span.path().equals(section))
            .flatMap(span -> places(span, key).stream())
            .toList();
    if (value.isPresent()) {
      int at = old.isEmpty() ? last.close() : old.getLast() + 1;
      edited.add(at, innerIndent(last) + key + ": " + value.get());
    }
    for (int at : old.reversed()) {
      edited.remove(at);
    }
    return new CorosyncConfEditor(edited);
  }

  private Span last(String path) throws AdminException {
    return spans().reversed().stream()
        .filter(span -> span.path().equals(path))
        .findFirst()
        .orElseThrow(() ->
            new AdminException(
                Kind.CONFIGURATION,
                "corosync.conf has no section " + path,
                "Correct the file. 'systole cluster check' lists its faults."));
  }

  /** All sections, sorted by the lines of their closing braces. */
  private List<Span> spans() {
    List<Span> spans = new ArrayList<>();
    Deque<Span> open = new ArrayDeque<>();
    for (int at = 0; at < lines.size(); at++) {
      String line = lines.get(at).strip();
      if (!line.startsWith("#") && line.endsWith("{")) {
        String outer = open.isEmpty() ? "" : open.getFirst().path() + ".";
        open.push(new Span(outer + line.substring(0, line.length() - 1).strip(), at, at));
      } else if (line.equals("}")) {
        Span span = open.pop();
        spans.add(new Span(span.path(), span.open(), at));
      }
    }
    return spans;
  }

  /** The numbers of the lines that set a key in this section, but not in a nested section. */
  private List<Integer> places(Span span, String key) {
    List<Span> inner =
        spans().stream().filter(s -> s.open() > span.open() && s.close() < span.close()).toList();
    List<Integer> places = new ArrayList<>();
    for (int at = span.open() + 1; at < span.close(); at++) {
      int place = at;
      int colon = lines.get(at).indexOf(':');
      if (colon > 0
          && lines.get(at).substring(0, colon).strip().equals(key)
          && inner.stream().noneMatch(s -> s.open() < place && place < s.close())) {
        places.add(at);
      }
    }
    return places;
  }

  private String innerIndent(Span span) {
    return lines.subList(span.open() + 1, span.close()).stream()
        .filter(line -> !line.isBlank())
        .map(CorosyncConfEditor::indent)
        .findFirst()
        .orElse(indent(lines.get(span.open())) + DEFAULT_INDENT);
  }

  private static String indent(String line) {
    return line.substring(0, line.length() - line.stripLeading().length());
  }

  private static AdminException malformed(CorosyncConf.MalformedException e) {
    return new AdminException(
        Kind.CONFIGURATION, "corosync.conf: " + e.getMessage(), "Correct the file.");
  }
}
