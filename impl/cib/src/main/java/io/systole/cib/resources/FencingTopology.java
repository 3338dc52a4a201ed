package io.systole.cib.resources;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.primitives.Ints;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The fence devices to try for each node, level after level (Pacemaker Explained, "Fencing
 * Topologies"). A level selects its nodes by name, by a name pattern, or by a node attribute.
 *
 * <p>If several selectors match a node, only the levels of one selector are used. A name wins over
 * a pattern, and a pattern over an attribute. Otherwise the first selector in the document wins.
 */
public final class FencingTopology {

  /** The highest level index, as in Pacemaker. */
  public static final int MAX_INDEX = 9;

  private static final Splitter COMMAS = Splitter.on(',').trimResults().omitEmptyStrings();

  private final ImmutableList<Element> levels;

  /**
   * A fencing level of one node.
   *
   * @param index the level's number, from 1 to {@link #MAX_INDEX}; lower levels are tried first
   */
  public record Level(int index, ImmutableList<String> devices) {}

  private FencingTopology(ImmutableList<Element> levels) {
    this.levels = levels;
  }

  /** Reads a configuration. Levels without a valid index or without devices are skipped. */
  public static FencingTopology of(Element configuration) {
    return new FencingTopology(
        configuration.child("fencing-topology").stream()
            .flatMap(topology -> topology.children("fencing-level").stream())
            .filter(level -> index(level).isPresent() && !devices(level).isEmpty())
            .collect(ImmutableList.toImmutableList()));
  }

  public boolean isEmpty() {
    return levels.isEmpty();
  }

  /** The node names that fencing levels have as their target, even if no such node exists. */
  public ImmutableSortedSet<String> namedNodes() {
    return levels.stream()
        .flatMap(level -> level.attribute("target").stream())
        .collect(ImmutableSortedSet.toImmutableSortedSet(String::compareTo));
  }

  /**
   * The levels of a node, the lowest index first.
   *
   * @param attributes the node's permanent attributes
   */
  public ImmutableList<Level> of(String node, Map<String, String> attributes) {
    Optional<Element> first =
        first(level -> NodeName.same(level.attribute("target", ""), node))
            .or(() -> first(level -> matches(level, node)))
            .or(() -> first(level -> hasAttribute(level, attributes)));
    if (first.isEmpty()) {
      return ImmutableList.of();
    }
    Map<Integer, Set<String>> devices = new TreeMap<>();
    levels.stream()
        .filter(level -> target(level).equals(target(first.get())))
        .forEach(level ->
            devices
                .computeIfAbsent(index(level).orElseThrow(), index -> new LinkedHashSet<>())
                .addAll(devices(level)));
    return devices.entrySet().stream()
        .map(level -> new Level(level.getKey(), ImmutableList.copyOf(level.getValue())))
        .collect(ImmutableList.toImmutableList());
  }

  private Optional<Element> first(Predicate<Element> wanted) {
    return levels.stream().filter(wanted).findFirst();
  }

  private static boolean matches(Element level, String node) {
    return level
        .attribute("target-pattern")
        .flatMap(PosixRegex::compile)
        .flatMap(pattern -> pattern.find(node))
        .isPresent();
  }

  private static boolean hasAttribute(Element level, Map<String, String> attributes) {
    return level
        .attribute("target-attribute")
        .map(attributes::get)
        .filter(value -> value.equals(level.attribute("target-value", "")))
        .isPresent();
  }

  /** A key that is equal for all levels with the same target. */
  private static String target(Element level) {
    return level.attribute("target").map(NodeName::key).orElse("")
        + "\n"
        + ImmutableList.of("target-pattern", "target-attribute", "target-value").stream()
            .map(name -> level.attribute(name).map(value -> name + "=" + value).orElse(""))
            .collect(Collectors.joining("\n"));
  }

  private static Optional<Integer> index(Element level) {
    return Optional.ofNullable(Ints.tryParse(level.attribute("index", "")))
        .filter(index -> index >= 1 && index <= MAX_INDEX);
  }

  private static ImmutableList<String> devices(Element level) {
    return ImmutableList.copyOf(COMMAS.split(level.attribute("devices", "")));
  }
}
