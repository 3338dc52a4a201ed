package io.systole.protocol.attributes;

import com.google.common.collect.Comparators;
import io.systole.kernel.NodeName;
import io.systole.kernel.OmittedIfEmpty;
import java.util.Comparator;
import java.util.Optional;

/**
 * The value of an attribute, or a tombstone that records its deletion.
 *
 * @param text empty in a tombstone, which keeps a peer's older value from coming back
 * @param writes the number of changes that led to this value
 * @param writer the node whose client made the last change
 * @param origin the change that set the value; empty in a tombstone, or if the value was copied
 *     from a node with an older release
 */
public record AttributeValue(
    Optional<String> text,
    long writes,
    NodeName writer,
    CibWritePolicy publication,
    @OmittedIfEmpty Optional<AttributeOrigin> origin)
    implements Comparable<AttributeValue> {

  /** Longest value of an attribute. */
  public static final int MAX_TEXT = 4096;

  /** When two nodes merge their attributes, the value that was written more often wins. */
  private static final Comparator<AttributeValue> ORDER =
      Comparator.comparingLong(AttributeValue::writes)
          .thenComparing(AttributeValue::writer)
          .thenComparingInt(v -> v.text().isPresent() ? 1 : 0)
          .thenComparing(v -> v.text().orElse(""))
          .thenComparing(AttributeValue::publication)
          .thenComparing(
              AttributeValue::origin,
              Comparators.emptiesFirst(Comparator.<AttributeOrigin>naturalOrder()));

  public AttributeValue {
    if (text.filter(t -> t.length() > MAX_TEXT).isPresent()) {
      throw new IllegalArgumentException(
          "the value of an attribute has at most " + MAX_TEXT + " characters");
    }
  }

  public AttributeValue(Optional<String> text, long writes, NodeName writer) {
    this(text, writes, writer, CibWritePolicy.UNSAID, Optional.empty());
  }

  @Override
  public int compareTo(AttributeValue other) {
    return ORDER.compare(this, other);
  }

  AttributeValue merge(AttributeValue other) {
    return compareTo(other) >= 0 ? this : other;
  }
}
