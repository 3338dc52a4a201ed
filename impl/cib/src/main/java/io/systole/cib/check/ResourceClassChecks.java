package io.systole.cib.check;

import com.google.common.collect.ImmutableSet;
import io.systole.cib.Finding;
import java.util.List;

/** Warns of resource classes that the schema allows but no node can run. */
final class ResourceClassChecks {

  private static final ImmutableSet<String> KNOWN =
      ImmutableSet.of("ocf", "stonith", "systemd", "lsb", "service");

  private final List<Finding> findings;

  ResourceClassChecks(List<Finding> findings) {
    this.findings = findings;
  }

  void check(TreeCursor place) {
    boolean names = place.element().is("primitive") || place.element().is("template");
    String standard = place.element().attribute("class", "ocf");
    if (names && !KNOWN.contains(standard)) {
      findings.add(
          place.warning(
              "no node can run resources of the class " + standard,
              "use an agent of the class ocf, or systemd, lsb or service"));
    }
  }
}
