package io.systole.admin.listing;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import io.systole.admin.AdminException;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.edits.AddConstraint;
import io.systole.cib.secrets.RedactedData;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.Optional;
import java.util.stream.Collectors;

/** The constraints of a configuration. */
public record ConstraintList(ImmutableList<Constraint> constraints) {

  /**
   * One constraint.
   *
   * @param subjects the resources, and the node or ticket
   * @param rule the rule on node attributes and dates, in words
   */
  public record Constraint(
      String id,
      AddConstraint.Type kind,
      ImmutableList<String> subjects,
      Optional<String> rule,
      ImmutableMap<String, String> settings) {

    public String text() {
      String joiner =
          switch (kind) {
            case LOCATION -> " on ";
            case COLOCATION -> " with ";
            case ORDER -> " then ";
            case TICKET -> " needs ";
          };
      return kind.word()
          + " "
          + String.join(joiner, subjects)
          + rule.map(words -> " where " + words).orElse("")
          + settings.entrySet().stream()
              .map(one -> " " + one.getKey() + "=" + one.getValue())
              .collect(Collectors.joining());
    }
  }

  /** All constraints, or those that name a resource or node. */
  public static ConstraintList of(RedactedData<Element> shown, Optional<String> subject)
      throws AdminException {
    Element cib = shown.get();
    if (subject.isPresent()
        && CibFragments.resource(cib, subject.get()).isEmpty()
        && CibFragments.node(cib, subject.get()).isEmpty()) {
      throw AdminException.noSuch(
          "resource or node",
          subject.get(),
          ImmutableList.copyOf(
              Iterables.concat(CibFragments.resourceIds(cib), CibFragments.nodeNames(cib))));
    }
    ImmutableList.Builder<Constraint> found = ImmutableList.builder();
    for (Element element :
        cib.at("configuration", "constraints").map(Element::children).orElse(ImmutableList.of())) {
      AddConstraint read = AddConstraint.of(element);
      if (subject.isEmpty()
          || read.subjects().stream().anyMatch(one -> NodeName.same(one, subject.get()))) {
        found.add(
            new Constraint(
                element.id(),
                read.type(),
                element.is("rsc_colocation") && element.child("resource_set").isPresent()
                    ? dependentsFirst(element)
                    : read.subjects(),
                read.rule(),
                ImmutableMap.copyOf(Maps.filterKeys(read.settings(), name -> !name.equals("id")))));
      }
    }
    return new ConstraintList(found.build());
  }

  /**
   * Lists the resources of a colocation's sets, with the dependents first. For example, the sets (a
   * b) and (c d) give b, a, d, c: b depends on a, and the first set depends on the second.
   */
  private static ImmutableList<String> dependentsFirst(Element colocation) {
    return colocation.children("resource_set").stream()
        .flatMap(set ->
            (set.attribute("ordering", "").equals("listed")
                    ? set.children()
                    : set.children().reverse())
                .stream())
        .map(Element::id)
        .collect(toImmutableList());
  }
}
