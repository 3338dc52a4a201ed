package io.systole.protocol.election;

import io.systole.kernel.ViewId;
import java.util.Comparator;

/**
 * Identifies an election round. The first election in a view has number 1, and each further
 * election has the next number. Only votes of the current election round count.
 */
public record Round(ViewId view, int number) implements Comparable<Round> {

  private static final Comparator<Round> ORDER =
      Comparator.comparing(Round::view).thenComparingInt(Round::number);

  public static Round first(ViewId view) {
    return new Round(view, 1);
  }

  public Round next() {
    return new Round(view, number + 1);
  }

  @Override
  public int compareTo(Round other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return view + "#" + number;
  }
}
