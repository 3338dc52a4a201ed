package io.systole.daemons.cib;

import io.systole.cib.Cib;
import io.systole.cib.schema.CibSchemas;
import io.systole.xml.Element;
import java.util.function.Consumer;

/**
 * Loads the schema and the date formatter in advance, to speed up the first change of the
 * configuration. The agent {@code pgsql} makes such a change during a promotion. If the change
 * takes over 0.1 s, the agent sleeps for a second. To save memory, nothing is loaded without a
 * promotable clone. Only the event loop may use this class.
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
