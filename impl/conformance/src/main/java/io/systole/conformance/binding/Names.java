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
 * Maps nodes to the numbers of the specifications. They count from 1 in the order of the names, so
 * the least name has the least number.
 *
 * @param first the number of the least name
 */
public record Names(ImmutableList<NodeName> nodes, long first) {

  /** No counter of a step gets so far, and {@code LargeNumbers} leaves it alone. */
  private static final long RECOGNISABLE = 987_654_001;

  private static final Pattern NUMBER = Pattern.compile("\\b\\d{9}\\b");

  public Names(ImmutableList<NodeName> nodes) {
    this(nodes, 1);
  }

  /** The given nodes, with numbers that {@link #named} can distinguish from all others. */
  public static Names recognisable(ImmutableSortedSet<NodeName> nodes) {
    return new Names(nodes.asList(), RECOGNISABLE);
  }

  /** The text of a value with the name of each recognisable node in the place of its number. */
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

  /** The nodes {@code n1} to {@code n}count. */
  public static Names count(int count) {
    return new Names(
        IntStream.rangeClosed(1, count)
            .mapToObj(i -> new NodeName("n" + i))
            .collect(ImmutableList.toImmutableList()));
  }

  /** The given nodes. */
  public static Names of(ImmutableSortedSet<NodeName> nodes) {
    return new Names(nodes.asList());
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

  /** An epoch, as {@code spec/lib/Epochs.tla} has it. */
  public Tla epoch(Epoch epoch) {
    return Tla.tuple(Tla.of(epoch.number()), node(epoch.coordinator()));
  }

  /** Returns a view in the form in which a node receives it. */
  public Tla heard(View view) {
    return Tla.record(
        "type", Tla.of("View"), "id", view(view.id()), "members", nodes(view.members()));
  }

  /** A view's name, as {@code spec/lib/Bus.tla} has it. */
  public Tla view(ViewId view) {
    return Tla.tuple(Tla.of(view.number()), node(view.creator()));
  }
}
