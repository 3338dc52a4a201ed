package io.systole.scheduler.state;

import com.google.common.collect.ImmutableList;
import io.systole.cib.resources.ResolvedConfiguration;
import io.systole.xml.Element;
import org.jspecify.annotations.Nullable;

/**
 * The resources of the configuration that was read last. They are read again when it changes, and
 * each time if anything in it depends on the time. For one thread.
 */
public final class Definitions {

  private @Nullable Element from;
  private ImmutableList<Definition> read = ImmutableList.of();

  /** Whether {@code from} was searched for what depends on the time, and has none of it. */
  private boolean timeless;

  /** See {@link DefinitionReader#configured}. */
  ImmutableList<Definition> of(ResolvedConfiguration configuration) {
    Element element = configuration.element();
    boolean same = element.equals(from);
    timeless = same && (timeless || element.descendants().noneMatch(Definitions::dependsOnTime));
    if (!timeless) {
      read = new DefinitionReader(configuration).configured();
      from = element;
    }
    return read;
  }

  private static boolean dependsOnTime(Element element) {
    return element.is("date_expression")
        || element.has("interval-origin")
        || element.attribute("name", "").equals("interval-origin");
  }
}
