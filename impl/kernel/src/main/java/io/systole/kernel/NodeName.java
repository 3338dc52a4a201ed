package io.systole.kernel;

import com.google.common.base.Ascii;
import java.util.Map;
import java.util.Optional;

/**
 * The name by which a node is known in the cluster and in the CIB ({@code uname}). Equality is
 * case-sensitive. So use {@link #same} to compare with a name from a user or a configuration.
 *
 * @param value the name, which is not empty and has no white space
 */
public record NodeName(String value) implements Comparable<NodeName> {

  /** Longest name that is accepted, as for a host name. */
  public static final int MAX_LENGTH = 253;

  public NodeName {
    if (!hasValidLength(value)) {
      throw new IllegalArgumentException(
          "a node name has 1 to " + MAX_LENGTH + " characters, but this has " + value.length());
    }
    if (hasSpace(value)) {
      throw new IllegalArgumentException("a node name has no white space: '" + value + "'");
    }
  }

  /** Whether a text can be the name of a node. */
  public static boolean isValid(String text) {
    return hasValidLength(text) && !hasSpace(text);
  }

  /** Whether two texts name the same node. As with host names, letter case does not count. */
  public static boolean same(String one, String other) {
    return Ascii.equalsIgnoreCase(one, other);
  }

  /** Looks this node up in a map, ignoring the letter case of the node names. */
  public <V> Optional<V> lookUp(Map<NodeName, V> byNode) {
    return Optional.ofNullable(byNode.get(this))
        .or(() ->
            byNode.entrySet().stream()
                .filter(entry -> same(entry.getKey().value, value))
                .map(Map.Entry::getValue)
                .findFirst());
  }

  /** A map key that is equal for all spellings of a name. */
  public static String key(String name) {
    return Ascii.toLowerCase(name);
  }

  /**
   * Whether the name is a valid host name, and so is safe to pass to programs such as ssh. For
   * example, ssh would read {@code -x} as an option, and {@code a@b} as user and host.
   */
  public boolean isHostName() {
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      if (!Character.isLetterOrDigit(c) && c != '_' && (i == 0 || (c != '-' && c != '.'))) {
        return false;
      }
    }
    return true;
  }

  private static boolean hasValidLength(String text) {
    return !text.isEmpty() && text.length() <= MAX_LENGTH;
  }

  private static boolean hasSpace(String text) {
    return text.chars().anyMatch(c -> Character.isWhitespace(c) || Character.isISOControl(c));
  }

  @Override
  public int compareTo(NodeName other) {
    return value.compareTo(other.value);
  }

  @Override
  public String toString() {
    return value;
  }
}
