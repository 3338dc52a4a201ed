package io.systole.testing.cibs;

import com.google.common.collect.Iterables;
import io.systole.testing.seeds.Seeds;
import io.systole.xml.Element;
import io.systole.xml.XmlException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The inputs of laws, by their names. {@code ci/test all} has more of them. */
public final class Laws {

  private Laws() {}

  /** Seeds of drawn CIBs. */
  public static Stream<String> drawn() {
    return Seeds.range(6, 200).mapToObj(seed -> "seed " + seed);
  }

  /** Files of the scheduler's suite. A test that reads them is slow. */
  public static Stream<String> ofSuite() throws IOException {
    return Seeds.ALL
        ? Suites.cibs().stream().map(Path::toString)
        : Stream.of(
            "cts-scheduler/xml/bundle-order-partial-start.xml", "cts-scheduler/xml/group1.xml");
  }

  /** The CIB of such a name. Skips the test if it belongs to a missing suite. */
  public static Element cib(String name) throws IOException, XmlException {
    return name.startsWith("seed ")
        ? Generators.TROUBLED.draw(Long.parseLong(name.substring(5)))
        : Suites.read(Suites.require(name));
  }

  /**
   * A CIB whose access lists let the user {@code nobody} write everything but the elements of some
   * XPaths.
   */
  public static Element denying(Element cib, List<String> paths) {
    Element role =
        Element.of("acl_role", "id", "law-role")
            .plus(Element.of("acl_permission", "id", "law-all", "kind", "write", "xpath", "/cib"));
    for (String path : Iterables.concat(paths, List.of("//acls"))) {
      role =
          role.plus(
              Element.of(
                  "acl_permission",
                  "id",
                  "law-deny" + role.children().size(),
                  "kind",
                  "deny",
                  "xpath",
                  path));
    }
    Element on =
        Element.of("cluster_property_set", "id", "law-options")
            .plus(Element.of("nvpair", "id", "law-acl", "name", "enable-acl", "value", "true"));
    Element acls =
        Element.of("acls")
            .plus(role)
            .plus(
                Element.of("acl_target", "id", "nobody")
                    .plus(Element.of("role", "id", "law-role")));
    return rewritten(
        cib,
        one ->
            switch (one.name()) {
              case "cluster_property_set" ->
                  one.withoutChildren(pair -> pair.attribute("name", "").equals("enable-acl"));
              case "crm_config" -> one.plus(on);
              case "configuration" -> one.withoutChildren(part -> part.is("acls")).plus(acls);
              default -> one;
            });
  }

  /** Changes each element, the innermost first. */
  public static Element rewritten(Element tree, UnaryOperator<Element> change) {
    return change.apply(
        tree.withChildren(
            tree.children().stream().map(child -> rewritten(child, change)).toList()));
  }
}
