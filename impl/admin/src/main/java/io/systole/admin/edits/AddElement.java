package io.systole.admin.edits;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import io.systole.admin.AdminException;
import io.systole.admin.cib.CibFragments;
import io.systole.cib.configuration.ConfigurationFile;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.List;
import java.util.Set;

/** Adds an XML element, such as a bundle, or replaces the element with the same id. */
public record AddElement(String section, Element object) implements ConfigurationEdit {

  @Override
  public void edit(Draft draft) throws AdminException {
    if (!ConfigurationFile.SECTIONS.contains(section)) {
      throw AdminException.noSuch("section", section, ConfigurationFile.SECTIONS);
    }
    draft.put(section, object);
  }

  @Override
  public List<String> words() {
    return List.of("cib", "put", section, Xml.write(object));
  }

  @Override
  public Set<String> creates() {
    return object
        .descendants()
        .filter(CibFragments::isResource)
        .map(Element::id)
        .collect(toImmutableSet());
  }
}
