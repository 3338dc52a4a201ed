package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.NodeName;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads a value that differs from node to node, such as {@code node1:1;node2:2,3}.
 *
 * <p>Semicolons, spaces and line breaks separate the mappings. A character after a backslash has no
 * special meaning, so that an outlet's name may have spaces and colons in it.
 *
 * <p>Source: Pacemaker Explained, chapter "Fencing", {@code pcmk_host_map}.
 */
final class PerNodeValueParser {

  private static final String SEPARATORS = "; \t\r\n";
  private static final char ESCAPE = '\\';

  private final String assigns;
  private final SortedMap<NodeName, String> mappings = new TreeMap<>();
  private final StringBuilder name = new StringBuilder();
  private final StringBuilder value = new StringBuilder();
  private boolean isValue;

  private PerNodeValueParser(String assigns) {
    this.assigns = assigns;
  }

  /**
   * Parses the mappings in {@code text}.
   *
   * @param assigns the characters that may stand between a node and its value
   * @throws IllegalArgumentException if a mapping lacks its node or its value
   */
  static ImmutableSortedMap<NodeName, String> read(String text, String assigns) {
    PerNodeValueParser reading = new PerNodeValueParser(assigns);
    for (int i = 0; i < text.length(); i++) {
      char next = text.charAt(i);
      if (next == ESCAPE && i + 1 < text.length()) {
        i++;
        reading.append(text.charAt(i));
      } else {
        reading.take(next);
      }
    }
    reading.end();
    return ImmutableSortedMap.copyOf(reading.mappings);
  }

  private void take(char next) {
    if (SEPARATORS.indexOf(next) >= 0) {
      end();
    } else if (!isValue && assigns.indexOf(next) >= 0) {
      isValue = true;
    } else {
      append(next);
    }
  }

  private void append(char next) {
    (isValue ? value : name).append(next);
  }

  private void end() {
    if (name.isEmpty() && !isValue) {
      return;
    }
    if (name.isEmpty() || value.isEmpty()) {
      throw new IllegalArgumentException(
          "'" + name + (isValue ? ":" : "") + value + "'; a mapping is NODE:VALUE");
    }
    mappings.put(new NodeName(name.toString()), value.toString());
    name.setLength(0);
    value.setLength(0);
    isValue = false;
  }
}
