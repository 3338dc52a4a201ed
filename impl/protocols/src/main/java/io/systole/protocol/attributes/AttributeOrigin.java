package io.systole.protocol.attributes;

import io.systole.kernel.NodeName;
import java.util.Comparator;

/** The change that has set a value: its sender, and its place among the sender's changes. */
public record AttributeOrigin(NodeName node, ChangeSequenceNumber mark)
    implements Comparable<AttributeOrigin> {

  private static final Comparator<AttributeOrigin> ORDER =
      Comparator.comparing(AttributeOrigin::node).thenComparing(AttributeOrigin::mark);

  @Override
  public int compareTo(AttributeOrigin other) {
    return ORDER.compare(this, other);
  }
}
