package io.systole.cib.check;

import com.google.common.base.Ascii;
import io.systole.cib.Finding;
import io.systole.cib.options.IdReferenceResolver;
import io.systole.xml.Element;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Checks for duplicate node names and missing templates, which the grammar allows. */
final class NodeAndTemplateChecks {

  private final IdReferenceResolver references;
  private final List<Finding> findings;
  private final Set<String> nodeNames = new TreeSet<>();

  NodeAndTemplateChecks(Element cib, List<Finding> findings) {
    this.references = IdReferenceResolver.of(cib.child("configuration").orElse(cib));
    this.findings = findings;
  }

  void check(TreeCursor place) {
    Element element = place.element();
    if (element.is("node")
        && !nodeNames.add(Ascii.toLowerCase(element.attribute("uname", element.id())))) {
      findings.add(
          place.error(
              "another node is named '" + element.attribute("uname", "") + "' too",
              "remove one of them"));
    }
    references
        .missingTemplate(element)
        .ifPresent(id ->
            findings.add(
                place.error(
                    "'" + id + "' is no template",
                    "name a <template>, or give it a class and a type")));
  }
}
