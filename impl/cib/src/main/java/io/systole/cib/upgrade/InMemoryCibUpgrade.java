package io.systole.cib.upgrade;

import io.systole.cib.schema.CibSchemas;
import io.systole.cib.schema.GrammarName;
import io.systole.xml.Element;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * Prepares a CIB for the scheduler, which reads only the schemas from {@code pacemaker-3.0} on. An
 * older configuration is upgraded in memory (ADR 41). Thread-safe.
 */
public final class InMemoryCibUpgrade {

  private static final GrammarName OLDEST_READ = GrammarName.V3_0;
  private static final GrammarName NEWEST_UPGRADED = GrammarName.V2_10;
  private static final String VALIDATE_WITH = "validate-with";

  /** Caches the last upgrade, since the scheduler reads the same configuration for many plans. */
  private static final AtomicReference<Optional<Remembered>> LAST =
      new AtomicReference<>(Optional.empty());

  private record Remembered(Element given, Element upgraded) {}

  private InMemoryCibUpgrade() {}

  /**
   * The CIB with its configuration upgraded, or the CIB itself if it needs no upgrade. Status and
   * version are kept. A configuration that is invalid under all old schemas is not upgraded,
   * because the upgrade stylesheets are defined only for valid input.
   */
  public static Element of(Element cib) {
    Optional<GrammarName> old =
        CibSchemas.nameOf(cib).filter(name -> name.compareTo(OLDEST_READ) < 0);
    Optional<Element> configuration = cib.child("configuration");
    if (old.isEmpty() || configuration.isEmpty()) {
      return cib;
    }
    Element given =
        Element.of("cib", VALIDATE_WITH, old.get().text(), "admin_epoch", "0", "epoch", "0")
            .with("num_updates", "0")
            .plus(configuration.get())
            .plus(Element.of("status"));
    Element upgraded =
        LAST.get()
            .filter(last -> last.given().equals(given))
            .map(Remembered::upgraded)
            .orElseGet(() -> upgrade(given, old.get()));
    LAST.set(Optional.of(new Remembered(given, upgraded)));
    Element effective = upgraded.child("configuration").orElseThrow();
    return cib.with(VALIDATE_WITH, upgraded.attribute(VALIDATE_WITH, ""))
        .withChildren(
            cib.children().stream()
                .map(part -> part.is("configuration") ? effective : part)
                .toList());
  }

  /**
   * Upgrades a CIB. If the CIB is invalid under its declared schema, later schemas are tried: as in
   * Pacemaker, a CIB may need a later schema than it declares.
   */
  private static Element upgrade(Element cib, GrammarName own) {
    return Stream.of(own, GrammarName.V1_3, NEWEST_UPGRADED)
        .filter(name -> name.compareTo(own) >= 0 && CibSchemas.shared().accepts(cib, name))
        .findFirst()
        .map(name -> CibUpgrade.shared().transform(cib, name.generation(), OLDEST_READ))
        .orElse(cib);
  }
}
