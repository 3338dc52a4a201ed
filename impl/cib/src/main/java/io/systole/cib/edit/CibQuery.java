package io.systole.cib.edit;

import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.CibSection;
import io.systole.cib.xpath.CibXPath;
import io.systole.xml.Element;
import io.systole.xml.XmlLimits;

/** Answers a {@code <query>}, which asks for a section of the CIB or for an XPath's matches. */
public final class CibQuery {

  /** The element that wraps the matches of an XPath query. */
  public static final String MATCHES = "matches";

  private CibQuery() {}

  /**
   * Returns the requested section. For an XPath, returns {@code <matches>} with one {@code <match>}
   * per result. Each {@code <match>} has the matched element and its path in the whole CIB.
   *
   * @param most the size limits of the reply
   * @throws CibException if the section is unknown, the XPath is invalid, or the matches do not fit
   *     into a message
   */
  public static Element answer(Cib cib, Element query, XmlLimits most) throws CibException {
    boolean bare = query.attribute("children", "true").equals("false");
    if (query.has("xpath")) {
      Element.Builder matches = Element.builder(MATCHES);
      CibXPath path = CibXPath.parse(query.attribute("xpath", ""));
      XmlSizeBudget room = new XmlSizeBudget(most);
      for (CibXPath.Match match : path.matches(cib.root())) {
        Element found =
            Element.of("match", "path", match.path().toString())
                .plus(bare ? childless(match.element()) : match.element());
        if (!room.take(found)) {
          throw new CibException(
              query.line(),
              "the path '" + path + "' leads to more than a message holds; ask for less at once");
        }
        matches.child(found);
      }
      return matches.build();
    }
    String name = query.attribute("section", "");
    CibSection section =
        CibSection.of(name)
            .orElseThrow(() ->
                new CibException(
                    query.line(),
                    "a CIB has no section '" + name + "'; it has " + CibSection.known()));
    Element found = cib.section(section);
    return bare ? childless(found) : found;
  }

  private static Element childless(Element element) {
    return element.withoutChildren(_ -> true);
  }
}
