package io.systole.cluster.corosync;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.primitives.Ints;
import io.systole.kernel.NodeName;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * {@code corosync.conf}, as far as Systole has to know it: sections in braces, and in them lines
 * {@code key: value}. Corosync's manual page corosync.conf(5) describes them.
 */
public final class CorosyncConf {

  public static final Path DEFAULT = Path.of("/etc/corosync/corosync.conf");

  private static final int DEFAULT_TOKEN_MILLIS = 3000;

  private static final int DEFAULT_COEFFICIENT_MILLIS = 650;

  private final Section root;
  private final HostResolver hosts;

  private CorosyncConf(Section root, HostResolver hosts) {
    this.root = root;
    this.hosts = hosts;
  }

  /**
   * A node of the nodelist.
   *
   * @param name the name in the file, or else the node's host name; empty if neither is known
   * @param isNamed whether the file has the name
   * @param id the node id, up to 2^32 - 1
   * @param links the addresses by link number
   */
  public record Node(
      Optional<String> name, boolean isNamed, long id, ImmutableSortedMap<Integer, String> links) {

    public ImmutableList<String> addresses() {
      return links.values().asList();
    }

    public NodeName neededName() throws MalformedException {
      return new NodeName(
          name.orElseThrow(() ->
              new MalformedException(
                  "node "
                      + id
                      + " of corosync.conf has no name, and its address does not resolve to its"
                      + " host's name; add a line 'name: ...', or correct /etc/hosts")));
    }
  }

  /** The file can't be read or parsed. The message gives the remedy. */
  public static final class MalformedException extends Exception {

    private static final long serialVersionUID = 1L;

    MalformedException(String message) {
      super(message);
    }
  }

  private record Section(String name, List<Section> sections, List<Line> lines) {

    Section(String name) {
      this(name, new ArrayList<>(), new ArrayList<>());
    }

    Optional<String> value(String key) {
      return lines.stream()
          .filter(line -> line.key().equals(key))
          .map(Line::value)
          .reduce((_, last) -> last);
    }
  }

  private record Line(String key, String value) {}

  public static CorosyncConf read(Path file) throws MalformedException {
    try {
      // Corosync reads bytes, so a comment may be in any encoding.
      return parse(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new MalformedException(
          file + " can't be read (" + e + "); 'systole cluster setup' writes one");
    } catch (MalformedException e) {
      throw new MalformedException(file + ": " + e.getMessage());
    }
  }

  public static CorosyncConf parse(String text) throws MalformedException {
    return parse(text, HostResolver.system());
  }

  static CorosyncConf parse(String text, HostResolver hosts) throws MalformedException {
    Deque<Section> open = new ArrayDeque<>();
    open.push(new Section(""));
    int number = 0;
    for (String raw : Splitter.on('\n').split(text)) {
      number++;
      String line = raw.strip();
      int colon = line.indexOf(':');
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      if (line.endsWith("{")) {
        Section section = new Section(line.substring(0, line.length() - 1).strip());
        open.getFirst().sections().add(section);
        open.push(section);
      } else if (line.equals("}") && open.size() > 1) {
        open.pop();
      } else if (colon > 0) {
        String value = line.substring(colon + 1).strip();
        open.getFirst().lines().add(new Line(line.substring(0, colon).strip(), value));
      } else {
        throw new MalformedException(
            "line " + number + " is '" + line + "', expected is 'key: value', 'section {' or '}'");
      }
    }
    if (open.size() > 1) {
      throw new MalformedException("the section " + open.getFirst().name() + " has no end");
    }
    return new CorosyncConf(open.getFirst(), hosts);
  }

  /** The nodes of the section {@code nodelist}, in the order of the file. */
  public ImmutableList<Node> nodes() throws MalformedException {
    ImmutableList.Builder<Node> nodes = ImmutableList.builder();
    for (Section list : sections("nodelist")) {
      for (Section section : list.sections()) {
        if (section.name().equals("node")) {
          nodes.add(entry(section).node());
        }
      }
    }
    return nodes.build();
  }

  /** All values by path, such as {@code quorum.device.model}. A node's path contains its id. */
  public ImmutableSortedMap<String, String> values() {
    Map<String, String> values = new TreeMap<>();
    Deque<Map.Entry<String, Section>> open = new ArrayDeque<>(List.of(Map.entry("", root)));
    while (!open.isEmpty()) {
      Map.Entry<String, Section> next = open.remove();
      next.getValue().lines().forEach(line -> values.put(next.getKey() + line.key(), line.value()));
      for (Section inner : next.getValue().sections()) {
        String number =
            inner.name().equals("node") ? id(inner) : inner.value("linknumber").orElse("");
        open.add(Map.entry(next.getKey() + inner.name() + number + ".", inner));
      }
    }
    return ImmutableSortedMap.copyOf(values);
  }

  /** A value of a top-level section. If the key occurs several times, the last value counts. */
  public Optional<String> value(String section, String key) {
    return sections(section).stream()
        .flatMap(found -> found.value(key).stream())
        .reduce((_, last) -> last);
  }

  /** The token timeout, after which a node counts as lost. It grows with the number of nodes. */
  public int tokenMillis() throws MalformedException {
    int token = number("token", DEFAULT_TOKEN_MILLIS);
    int coefficient = number("token_coefficient", DEFAULT_COEFFICIENT_MILLIS);
    return token + Math.max(0, nodes().size() - 2) * coefficient;
  }

  /** The longest time that the nodes take to agree on a new ring after the token was lost. */
  public int consensusMillis() throws MalformedException {
    return number("consensus", tokenMillis() * 6 / 5);
  }

  /** Whether this is the example file of Debian's package, which describes no real cluster. */
  public boolean isExample() {
    return value("totem", "cluster_name").equals(Optional.of("debian"))
        && values().entrySet().stream()
            .anyMatch(
                at -> at.getKey().endsWith(".ring0_addr") && at.getValue().equals("127.0.0.1"));
  }

  public boolean twoNode() {
    return value("quorum", "two_node").filter("1"::equals).isPresent();
  }

  /** Whether votequorum may give quorum to half of the nodes or fewer. */
  public boolean minorityQuorum() {
    return values().containsKey("quorum.device.model")
        || Stream.of("two_node", "last_man_standing", "auto_tie_breaker")
            .anyMatch(key -> value("quorum", key).filter("1"::equals).isPresent());
  }

  private int number(String key, int otherwise) throws MalformedException {
    Optional<String> value = value("totem", key);
    if (value.isEmpty()) {
      return otherwise;
    }
    Integer number = Ints.tryParse(value.get());
    if (number == null || number < 0) {
      throw new MalformedException("totem " + key + " is '" + value.get() + "', expected a number");
    }
    return number;
  }

  private ImmutableList<Section> sections(String name) {
    return root.sections().stream()
        .filter(section -> section.name().equals(name))
        .collect(ImmutableList.toImmutableList());
  }

  private NodeEntry entry(Section node) {
    Map<String, String> values = new TreeMap<>();
    node.lines().forEach(line -> values.put(line.key(), line.value()));
    return new NodeEntry(
        values, value("totem", "clear_node_high_bit").equals(Optional.of("yes")), hosts);
  }

  private String id(Section node) {
    try {
      return Long.toString(entry(node).id());
    } catch (MalformedException reportedByNodes) {
      return "";
    }
  }
}
