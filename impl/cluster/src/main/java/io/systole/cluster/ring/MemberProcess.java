package io.systole.cluster.ring;

import io.systole.kernel.NodeName;
import java.util.Comparator;

/** A process that is in a group. {@code pid} is its process id on its own node. */
public record MemberProcess(NodeName node, long pid) implements Comparable<MemberProcess> {

  private static final Comparator<MemberProcess> ORDER =
      Comparator.comparing(MemberProcess::node).thenComparingLong(MemberProcess::pid);

  @Override
  public int compareTo(MemberProcess other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return node + "/" + pid;
  }
}
