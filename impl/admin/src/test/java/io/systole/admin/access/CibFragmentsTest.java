package io.systole.admin.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.admin.cib.CibFragments;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CibFragmentsTest {

  private static final String CIB =
      """
      <cib><configuration><resources>
        <primitive id="a"/>
        <clone id="c"><group id="g"><primitive id="b">
          <meta_attributes id="m"><nvpair id="x" name="target-role" value="Stopped"/></meta_attributes>
        </primitive></group></clone>
      </resources></configuration></cib>
      """;

  private static Element cib() throws XmlException {
    return Xml.parse(CIB);
  }

  @Test
  void findsResourcesAtAnyDepth() throws XmlException {
    assertEquals(List.of("a", "c", "g", "b"), CibFragments.resourceIds(cib()));
    assertTrue(CibFragments.resource(cib(), "m").isEmpty(), "a set of attributes is no resource");
  }

  @Test
  void leadsFromTheTopToTheResource() throws XmlException {
    assertEquals(
        List.of("c", "g", "b"), CibFragments.path(cib(), "b").stream().map(Element::id).toList());
    assertEquals(List.of(), CibFragments.path(cib(), "nowhere"));
  }

  @Test
  void setsAMetaAttributeWhereItStands() throws XmlException {
    Element b = CibFragments.resource(cib(), "b").orElseThrow();
    assertEquals(
        Xml.parse(
            "<meta_attributes id='m'><nvpair id='x' name='target-role' value='Started'/>"
                + "</meta_attributes>"),
        CibFragments.attribute(b, "meta_attributes", "target-role", "Started"));
  }

  @Test
  void makesASetWhereThereIsNone() throws XmlException {
    Element a = CibFragments.resource(cib(), "a").orElseThrow();
    assertEquals(
        Xml.parse(
            "<meta_attributes id='a-meta_attributes'><nvpair id='a-meta_attributes-target-role'"
                + " name='target-role' value='Started'/></meta_attributes>"),
        CibFragments.attribute(a, "meta_attributes", "target-role", "Started"));
  }
}
