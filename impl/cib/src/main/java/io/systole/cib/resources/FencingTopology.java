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
 * Which fence devices are tried for which node, level after level (Pacemaker Explained, "Fencing
 * Topologies"). A level names its node, or it has a pattern for names, or a node attribute and its
 * value.
 *
 * <p>The levels of a node are all of one target. Levels that name the node count before those of
 * patterns, and these before those of attributes. Among several patterns, or attributes, the first
 * in the document counts.
 */
public final class FencingTopology {

  /** Pacemaker has no more levels per node. */
  public static final int MAX_INDEX = 9;

  private static final Splitter COMMAS = Splitter.on(',').trimResults().omitEmptyStrings();

  private final ImmutableList<Element> levels;

  /**
   * A level of one node.
   *
   * @param index from 1 to {@link #MAX_INDEX}; lesser ones are tried first
   */
  public record Level(int index, ImmutableList<String> devices) {}

  private FencingTopology(ImmutableList<Element> levels) {
    this.levels = levels;
  }

  /** Reads a configuration. A level that no node could use is left out. */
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

  /** The nodes that levels name, whether or not the configuration knows them. */
  public ImmutableSortedSet<String> namedNodes() {
    return levels.stream()
        .flatMap(level -> level.attribute("target").stream())
        .collect(ImmutableSortedSet.toImmutableSortedSet(String::compareTo));
  }

  /**
   * The levels of a node, the least index first.
   *
   * @param attributes the permanent ones of the node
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
        .flatMap(PosixPattern::compile)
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

  /** Equal for the levels that belong together. */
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
