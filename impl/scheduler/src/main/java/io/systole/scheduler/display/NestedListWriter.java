package io.systole.scheduler.display;

import java.util.Collection;

/** Receives nested lists with headers. Each implementation writes one output format. */
public interface NestedListWriter {

  void begin(String header);

  /** Begins a list without a header, nested under the last item. */
  void indent();

  void end();

  void item(String line);

  /** A line that belongs to no list. */
  void line(String words);

  void blank();

  /** A list on one line: {@code title: [ a b ]}; nothing if it is empty. */
  default void row(String title, Collection<String> names) {
    if (!names.isEmpty()) {
      item(title + ": [ " + String.join(" ", names) + " ]");
    }
  }
}
