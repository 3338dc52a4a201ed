package io.systole.protocol.attributes;

import io.systole.kernel.NodeName;
import java.util.Comparator;

/** The change that has set a value: its sender, and its place among the sender's changes. */
public record Origin(NodeName node, ChangeMark mark) implements Comparable<Origin> {

  private static final Comparator<Origin> ORDER =
      Comparator.comparing(Origin::node).thenComparing(Origin::mark);

  @Override
  public int compareTo(Origin other) {
    return ORDER.compare(this, other);
  }
}
