package io.systole.daemons.cib;

import io.systole.cib.Cib;
import io.systole.cib.schema.CibSchemas;
import io.systole.xml.Element;
import java.util.function.Consumer;

/**
 * Loads the schema and the date formatter in advance, so that the first change of the configuration
 * is fast. This speeds up a PostgreSQL failover. The agent {@code pgsql} changes the configuration
 * while it promotes, and sleeps for a second if that change takes over 0.1 s.
 *
 * <p>To save memory, nothing is loaded without a promotable clone. Only the event loop may use
 * this.
 */
final class SchemaPreloader {
  private final Consumer<Runnable> background;
  private boolean begun;

  SchemaPreloader(Consumer<Runnable> background) {
    this.background = background;
  }

  void stored(Cib cib) {
    if (!begun && hasPromotableClone(cib)) {
      begun = true;
      background.accept(() -> {
        var _ = CibSchemas.shared().judge(cib.withoutStatus().root());
        var _ = ChangeQueue.dated(0);
      });
    }
  }

  /**
   * Guesses that a clone is promotable if one of its operations names a role. An exact answer would
   * have to evaluate CIB rules.
   */
  private static boolean hasPromotableClone(Cib cib) {
    return cib.configuration().child("resources").stream()
        .flatMap(resources -> resources.children().stream())
        .filter(top -> top.is("clone") || top.is("master"))
        .flatMap(Element::descendants)
        .anyMatch(part -> part.is("op") && part.has("role"));
  }
}
