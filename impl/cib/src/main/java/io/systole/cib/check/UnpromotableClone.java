package io.systole.cib.check;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.cib.Finding;
import io.systole.cib.options.AttributeSets;
import io.systole.cib.options.ResourceOption;
import io.systole.cib.options.SetKind;
import io.systole.cib.values.Values;
import io.systole.xml.Element;

/** A promotable clone of a resource whose class has no action {@code promote}. */
public record UnpromotableClone(Element collective, Element primitive) {
  private static final ImmutableSet<String> WITHOUT_ROLES =
      ImmutableSet.of("systemd", "lsb", "service", "stonith");

  public static ImmutableList<UnpromotableClone> all(Element cib) {
    AttributeSets sets = new AttributeSets(cib);
    return cib.at("configuration", "resources").stream()
        .flatMap(all -> all.children().stream())
        .filter(resource -> isPromotable(sets, resource))
        .flatMap(clone ->
            clone
                .descendants()
                .filter(part ->
                    part.is("primitive") && WITHOUT_ROLES.contains(part.attribute("class", "")))
                .map(part -> new UnpromotableClone(clone, part)))
        .collect(ImmutableList.toImmutableList());
  }

  public Finding finding() {
    return Finding.error(
        ImmutableList.of(collective, primitive),
        "a resource of the class " + primitive.attribute("class", "") + " cannot be promoted",
        "use an OCF agent, or make the clone an ordinary one");
  }

  private static boolean isPromotable(AttributeSets sets, Element resource) {
    return resource.is("clone")
        && sets.possible(resource, SetKind.OPTIONS)
            .anyMatch(pair ->
                pair.attribute("name", "").equals(ResourceOption.PROMOTABLE.word())
                    && Values.isTrue(pair.attribute("value", "")));
  }
}
