package io.systole.protocol.attributes;

import com.google.common.collect.Comparators;
import io.systole.kernel.NodeName;
import io.systole.kernel.OmittedIfEmpty;
import java.util.Comparator;
import java.util.Optional;

/**
 * The value of an attribute, or a record of its deletion.
 *
 * @param text absent after a deletion, which is remembered so that an older value on another node
 *     does not come back
 * @param writes the number of changes that led to this value
 * @param writer the node whose client made the last change
 * @param origin absent for a deletion, and for a value that an older version has passed on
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

  /** Decides which value wins when tables are merged: first the one with more writes. */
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
