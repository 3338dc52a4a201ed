package io.systole.admin.checks;

import com.google.common.collect.ImmutableList;
import io.systole.cib.values.Values;
import io.systole.xml.Element;
import java.util.Optional;
import java.util.OptionalLong;

/** The results of all checks: those of the cluster first, then those of each node. */
public record CheckResults(ImmutableList<Scope> scopes) {

  /**
   * The results for one node, or for the cluster as a whole.
   *
   * @param node the node's name; empty for the cluster
   * @param timeMillis the node's clock at the end of its checks, since 1970
   */
  public record Scope(
      Optional<String> node,
      OptionalLong timeMillis,
      ImmutableList<Finding> findings,
      ImmutableList<Fact> facts) {

    public String name() {
      return node.orElse("cluster");
    }

    /** Reads the check results that another node has sent as a {@code <node>} element. */
    static Scope read(Element scope) {
      return new Scope(
          scope.attribute("name"),
          Values.leadingNumber(scope.attribute("time-millis", "")),
          scope.children("finding").stream()
              .map(Finding::read)
              .collect(ImmutableList.toImmutableList()),
          scope.children("fact").stream().map(Fact::read).collect(ImmutableList.toImmutableList()));
    }

    private Element xml() {
      Element.Builder xml =
          Element.builder(node.isPresent() ? "node" : "cluster").attribute("name", node);
      timeMillis.ifPresent(time -> xml.attribute("time-millis", time));
      findings.forEach(finding -> xml.child(finding.xml()));
      facts.forEach(fact -> xml.child(fact.xml()));
      return xml.build();
    }
  }

  /**
   * A problem, or a note.
   *
   * @param id the check's id; a node of another version may know other checks
   * @param severity error, warning or note
   * @param remedy a command or an edit
   * @param silenced the end time and the reason, if the finding is silenced now
   */
  public record Finding(
      String id,
      String severity,
      String found,
      String expected,
      String remedy,
      Optional<String> silenced) {

    private static Finding read(Element xml) {
      return new Finding(
          xml.id(),
          xml.attribute("severity", ""),
          xml.attribute("found", ""),
          xml.attribute("expected", ""),
          xml.attribute("remedy", ""),
          xml.attribute("silenced"));
    }

    private Element xml() {
      return Element.builder("finding")
          .attributes("id", id, "severity", severity)
          .attributes("found", found, "expected", expected, "remedy", remedy)
          .attribute("silenced", silenced)
          .build();
    }
  }

  /** A setting of one node, such as a version, that must be equal on all nodes. */
  public record Fact(String id, String name, String value, String remedy) {

    private static Fact read(Element xml) {
      return new Fact(
          xml.id(),
          xml.attribute("name", ""),
          xml.attribute("value", ""),
          xml.attribute("remedy", ""));
    }

    private Element xml() {
      return Element.of("fact", "id", id, "name", name, "value", value, "remedy", remedy);
    }
  }

  /** Whether there is an error that is not silenced. */
  public boolean hasErrors() {
    return scopes.stream()
        .flatMap(scope -> scope.findings().stream())
        .anyMatch(one -> one.severity().equals("error") && one.silenced().isEmpty());
  }

  public Element xml() {
    return Element.of("checks").withChildren(scopes.stream().map(Scope::xml).toList());
  }
}
