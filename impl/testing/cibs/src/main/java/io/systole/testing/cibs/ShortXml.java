package io.systole.testing.cibs;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A short notation for the XML of a CIB. {@code <p>} is a primitive with the agent {@code
 * ocf:test:plain}. The attributes of {@code <meta>}, {@code <params>}, {@code <use>} and {@code
 * <options>} are the pairs of a set. Missing ids are made up.
 */
public final class ShortXml {

  /** A rule that holds only in the year 2090. */
  public static final String LATER =
      "<rule score='0'><date_expression operation='in_range'"
          + " start='2090-01-01' end='2090-12-31'/></rule>";

  public static final String ON_N1 =
      "<rule score='0'><expression attribute='#uname' operation='eq' value='n1'/></rule>";

  private static final ImmutableMap<String, String> SETS =
      ImmutableMap.of(
          "meta",
          "meta_attributes",
          "params",
          "instance_attributes",
          "use",
          "utilization",
          "options",
          "cluster_property_set");

  private static final ImmutableSet<String> WITHOUT_ID =
      ImmutableSet.of("cib", "podman", "docker", "network");
  private static final ImmutableSet<String> OF_THE_SET = ImmutableSet.of("id", "id-ref", "score");

  private int ids;

  private ShortXml(int lastId) {
    ids = lastId;
  }

  /**
   * A CIB of the nodes n1 and n2. The words LATER and ON_N1 stand for those rules. Access lists are
   * enabled if a section has some.
   */
  public static Element cib(String resources, String... sections) {
    String further = String.join("", sections);
    return CibBuilder.nodes("n1", "n2")
        .versioned()
        .option("enable-acl", Boolean.toString(further.contains("<acls>")))
        .resources(withRules(resources))
        .also(withRules(further))
        .build();
  }

  public static String constraints(String all) {
    return "<constraints>" + all + "</constraints>";
  }

  /** The access lists of alice. A permission is a kind, a space, and an id or an XPath. */
  public static String acls(String... permissions) {
    return Stream.of(permissions)
        .map(one -> Splitter.on(' ').limit(2).splitToList(one))
        .map(one ->
            Xml.write(
                Element.of(
                    "acl_permission",
                    "kind",
                    one.getFirst(),
                    one.getLast().startsWith("/") ? "xpath" : "reference",
                    one.getLast())))
        .collect(
            Collectors.joining(
                "",
                "<acls><acl_role id='rights'>",
                "</acl_role><acl_target id='alice'><role id='rights'/></acl_target></acls>"));
  }

  /** A CIB, or a part whose made-up ids no CIB has. */
  public static Element xml(String text) {
    return expand(text, text.startsWith("<cib") ? 0 : 1000);
  }

  /** Parses XML as it is, without this notation. */
  public static Element parse(String text) {
    try {
      return Xml.parse(text);
    } catch (XmlException e) {
      throw new IllegalArgumentException("a test's XML is not well-formed: " + text, e);
    }
  }

  static Element expand(String text, int lastId) {
    return new ShortXml(lastId).expanded(parse(text));
  }

  private static String withRules(String text) {
    return text.replace("LATER", LATER).replace("ON_N1", ON_N1);
  }

  private Element expanded(Element given) {
    Element.Builder result =
        Element.builder(
            given.is("p") ? "primitive" : SETS.getOrDefault(given.name(), given.name()));
    boolean set = SETS.containsKey(given.name());
    if ((set || !given.attributes().isEmpty())
        && !given.has("id")
        && !given.has("id-ref")
        && !WITHOUT_ID.contains(given.name())) {
      result.attribute("id", "auto" + ++ids);
    }
    if ((given.is("p") && !given.has("template")) || given.is("template")) {
      result.attributes("class", "ocf", "provider", "test", "type", "plain");
    }
    given.children().forEach(child -> result.child(expanded(child)));
    given
        .attributes()
        .forEach((name, value) -> {
          if (set && !OF_THE_SET.contains(name)) {
            result.child(Element.of("nvpair", "id", "auto" + ++ids, "name", name, "value", value));
          } else {
            result.attribute(name, value);
          }
        });
    return result.build();
  }
}
