package io.systole.admin.cib;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.cib.schema.GrammarName;
import io.systole.xml.Element;

/** Spells roles as the schema of a CIB knows them. Before 3.7 they are Master and Slave. */
public final class RoleSpelling {
  private static final ImmutableList<String> ATTRIBUTES =
      ImmutableList.of("role", "rsc-role", "with-rsc-role");
  private static final ImmutableMap<String, String> OLD_NAMES =
      ImmutableMap.of("Promoted", "Master", "Unpromoted", "Slave");

  private RoleSpelling() {}

  /** Returns a constraint, resource or other object as it must be written into this CIB. */
  public static Element forSchemaOf(Element cib, Element object) {
    boolean isOld =
        GrammarName.of(cib.attribute("validate-with", ""))
            .filter(schema -> schema.compareTo(GrammarName.V3_7) < 0)
            .isPresent();
    return isOld ? withOldNames(object) : object;
  }

  private static Element withOldNames(Element element) {
    Element renamed = element;
    for (String attribute : ATTRIBUTES) {
      String old = OLD_NAMES.get(element.attribute(attribute, ""));
      renamed = old == null ? renamed : renamed.with(attribute, old);
    }
    return renamed.withChildren(
        element.children().stream().map(RoleSpelling::withOldNames).toList());
  }
}
