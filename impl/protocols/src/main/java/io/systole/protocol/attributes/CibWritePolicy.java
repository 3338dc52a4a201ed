package io.systole.protocol.attributes;

import io.systole.xml.Element;
import java.util.Comparator;
import java.util.Optional;

/**
 * Whether and when the changes of an attribute are written to the CIB.
 *
 * @param isPrivate whether the attribute is never written to the CIB
 * @param delayMillis how long changes are collected first (dampening); empty if no client set it
 */
public record CibWritePolicy(boolean isPrivate, Optional<Long> delayMillis)
    implements Comparable<CibWritePolicy> {

  /**
   * The policy used when a client's request specifies none. A new attribute is then written to the
   * CIB at once, and an existing attribute keeps its policy.
   */
  public static final CibWritePolicy UNSAID = new CibWritePolicy(false, Optional.empty());

  private static final Comparator<CibWritePolicy> ORDER =
      Comparator.comparing(CibWritePolicy::isPrivate)
          .thenComparing(p -> p.delayMillis().orElse(-1L));

  public CibWritePolicy {
    if (delayMillis.orElse(0L) < 0) {
      throw new IllegalArgumentException("the delay of an attribute is not negative");
    }
  }

  /**
   * Reads the settings that {@link #write} has added to a message.
   *
   * @throws IllegalArgumentException if the delay is not a number
   */
  public static CibWritePolicy of(Element message) {
    return new CibWritePolicy(
        message.attribute("private", "").equals("true"),
        message.attribute("delay").map(Long::valueOf));
  }

  /** Adds the settings to a message as XML attributes, which older versions ignore. */
  public Element.Builder write(Element.Builder message) {
    if (isPrivate) {
      message.attribute("private", "true");
    }
    return message.attribute("delay", delayMillis.map(String::valueOf));
  }

  /** Combines two policies. The result is private if either is, and prefers this policy's delay. */
  CibWritePolicy after(CibWritePolicy old) {
    return new CibWritePolicy(isPrivate || old.isPrivate, delayMillis.or(old::delayMillis));
  }

  @Override
  public int compareTo(CibWritePolicy other) {
    return ORDER.compare(this, other);
  }
}
