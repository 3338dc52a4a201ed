package io.systole.admin;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes CIBs of two online nodes from short texts. */
public final class Cibs {

  /** A rule that holds only in the year 2090. */
  public static final String LATER =
      "<rule score='0'><date_expression operation='in_range' start='2090-01-01' end='2090-12-31'/></rule>";

  public static final String ON_N1 =
      "<rule score='0'><expression attribute='#uname' operation='eq' value='n1'/></rule>";

  private static final String FRAME =
      """
      <cib validate-with='pacemaker-3.9' admin_epoch='0' epoch='1' num_updates='0' have-quorum='1' dc-uuid='1'>
      <configuration>SECTIONS</configuration><status>
      <node_state id='1' uname='n1' in_ccm='true' crmd='online' join='member' expected='member'/>
      <node_state id='2' uname='n2' in_ccm='true' crmd='online' join='member' expected='member'/>
      </status></cib>
      """;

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

  private int ids;

  private Cibs(int lastId) {
    ids = lastId;
  }

  /**
   * A CIB with resources and other sections. {@code <p>} is a primitive. The attributes of {@code
   * <meta>}, {@code <params>}, {@code <use>} and {@code <options>} are the pairs of a set. Missing
   * ids are made up.
   */
  public static Element of(String resources, String... sections) {
    String text = "<resources>" + resources + "</resources>" + String.join("", sections);
    for (String usual :
        List.of(
            "<nodes><node id='1' uname='n1'/><node id='2' uname='n2'/></nodes>",
            "<crm_config><options id='cib-bootstrap-options' stonith-enabled='false' enable-acl='"
                + text.contains("<acls>")
                + "'/></crm_config>",
            "<constraints></constraints>")) {
      text += text.contains(usual.substring(0, usual.indexOf('>'))) ? "" : usual;
    }
    return xml(FRAME.replace("SECTIONS", text.replace("LATER", LATER).replace("ON_N1", ON_N1)));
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
    try {
      return new Cibs(text.startsWith("<cib") ? 0 : 1000).expanded(Xml.parse(text));
    } catch (XmlException e) {
      throw new AssertionError(text, e);
    }
  }

  private Element expanded(Element given) {
    Element.Builder result =
        Element.builder(
            given.is("p") ? "primitive" : SETS.getOrDefault(given.name(), given.name()));
    boolean set = SETS.containsKey(given.name());
    if ((set || !given.attributes().isEmpty())
        && !given.has("id-ref")
        && !given.name().matches("cib|podman|network")) {
      result.attribute("id", "auto" + ++ids);
    }
    if ((given.is("p") && !given.has("template")) || given.is("template")) {
      result.attributes("class", "ocf", "provider", "test", "type", "plain");
    }
    given.children().forEach(child -> result.child(expanded(child)));
    given
        .attributes()
        .forEach((name, value) -> {
          if (set && !name.matches("id|id-ref|score")) {
            result.child(Element.of("nvpair", "id", "auto" + ++ids, "name", name, "value", value));
          } else {
            result.attribute(name, value);
          }
        });
    return result.build();
  }
}
