package io.systole.daemons.cib;

import io.systole.cib.Cib;
import io.systole.cib.schema.CibSchemas;
import io.systole.xml.Element;
import java.util.function.Consumer;

/**
 * Speeds up this process's first change of the configuration, by compiling the schema and loading
 * the date formatter in advance. Agents of databases change the configuration during a promotion,
 * and {@code pgsql} sleeps for a second if the change takes over 0.1 s. Without a promotable clone
 * nothing is loaded, which saves memory. Only the event loop may use this.
 */
final class ChangeWarmUp {
  private final Consumer<Runnable> background;
  private boolean begun;

  ChangeWarmUp(Consumer<Runnable> background) {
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

  /** Looks for a clone with an {@code <op role="">}, which avoids evaluating the CIB's rules. */
  private static boolean hasPromotableClone(Cib cib) {
    return cib.configuration().child("resources").stream()
        .flatMap(resources -> resources.children().stream())
        .filter(top -> top.is("clone") || top.is("master"))
        .flatMap(Element::descendants)
        .anyMatch(part -> part.is("op") && part.has("role"));
  }
}
