package io.systole.protocol.attributes;

import io.systole.xml.Element;
import java.util.Comparator;
import java.util.Optional;

/**
 * Whether and when the changes of an attribute go into the CIB.
 *
 * @param isPrivate whether they never do
 * @param delayMillis how long they are gathered first (dampening); empty if no client has set it
 */
public record Publication(boolean isPrivate, Optional<Long> delayMillis)
    implements Comparable<Publication> {

  /** At once for a new attribute, and as before for one that has a value. */
  public static final Publication UNSAID = new Publication(false, Optional.empty());

  private static final Comparator<Publication> ORDER =
      Comparator.comparing(Publication::isPrivate).thenComparing(p -> p.delayMillis().orElse(-1L));

  public Publication {
    if (delayMillis.orElse(0L) < 0) {
      throw new IllegalArgumentException("the delay of an attribute is not negative");
    }
  }

  /**
   * Reads what {@link #write} has added to a message.
   *
   * @throws IllegalArgumentException if the delay is no number
   */
  public static Publication of(Element message) {
    return new Publication(
        message.attribute("private", "").equals("true"),
        message.attribute("delay").map(Long::valueOf));
  }

  /** Adds attributes only, which versions that do not know them pass over. */
  public Element.Builder write(Element.Builder message) {
    if (isPrivate) {
      message.attribute("private", "true");
    }
    return message.attribute("delay", delayMillis.map(String::valueOf));
  }

  /**
   * Returns the settings that result when this is requested for an attribute that had {@code old}.
   */
  Publication after(Publication old) {
    return new Publication(isPrivate || old.isPrivate, delayMillis.or(old::delayMillis));
  }

  @Override
  public int compareTo(Publication other) {
    return ORDER.compare(this, other);
  }
}
