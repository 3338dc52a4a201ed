package io.systole.conformance.binding;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.conformance.tla.Tla;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import java.util.Collection;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Maps nodes to the numbers that the specifications use. The numbers follow the order of the names,
 * so the least name has the least number.
 *
 * @param first the number of the least name, by default 1
 */
public record NodeNumbering(ImmutableList<NodeName> nodes, long first) {

  /**
   * TLC's error messages show nodes as numbers, which are replaced by names for the user. No
   * counter in a trace gets this high, so a counter is never mistaken for a node. The value stays
   * below 2^30, because the trace check renumbers larger values.
   */
  private static final long RECOGNISABLE = 987_654_001;

  private static final Pattern NUMBER = Pattern.compile("\\b\\d{9}\\b");

  public NodeNumbering(ImmutableList<NodeName> nodes) {
    this(nodes, 1);
  }

  /** Numbers the nodes from 987654001, so that {@link #named} can find them in a text. */
  public static NodeNumbering recognisable(ImmutableSortedSet<NodeName> nodes) {
    return new NodeNumbering(nodes.asList(), RECOGNISABLE);
  }

  /** Replaces the node numbers in a text by node names. Only nine-digit numbers are replaced. */
  public String named(String text) {
    return NUMBER
        .matcher(text)
        .replaceAll(number -> {
          long index = Long.parseLong(number.group()) - first;
          return index >= 0 && index < nodes.size()
              ? Matcher.quoteReplacement(nodes.get((int) index).value())
              : number.group();
        });
  }

  public static NodeNumbering count(int count) {
    return new NodeNumbering(
        IntStream.rangeClosed(1, count)
            .mapToObj(i -> new NodeName("n" + i))
            .collect(ImmutableList.toImmutableList()));
  }

  public static NodeNumbering of(ImmutableSortedSet<NodeName> nodes) {
    return new NodeNumbering(nodes.asList());
  }

  public ImmutableSortedSet<NodeName> all() {
    return ImmutableSortedSet.copyOf(nodes);
  }

  public Tla node(NodeName node) {
    int index = nodes.indexOf(node);
    if (index < 0) {
      throw new IllegalArgumentException("no node " + node + " among " + nodes);
    }
    return Tla.of(index + first);
  }

  public Tla nodes(Collection<NodeName> some) {
    return Tla.set(some.stream().map(this::node).toList());
  }

  /** Converts an epoch for {@code spec/lib/Epochs.tla}. */
  public Tla epoch(Epoch epoch) {
    return Tla.tuple(Tla.of(epoch.number()), node(epoch.coordinator()));
  }

  /** Converts a view into the specification's "View" message, which announces a new view. */
  public Tla heard(View view) {
    return Tla.record(
        "type", Tla.of("View"), "id", view(view.id()), "members", nodes(view.members()));
  }

  /** Converts a view's id for {@code spec/lib/Bus.tla}. */
  public Tla view(ViewId view) {
    return Tla.tuple(Tla.of(view.number()), node(view.creator()));
  }
}
