package io.systole.admin.rehearse;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.CibSection;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.edit.CibEdits;
import io.systole.cib.edit.EditResult;
import io.systole.cib.options.NvPair;
import io.systole.cib.resources.FencingTopology;
import io.systole.kernel.Task;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** A change of the configuration that might keep a service alive. */
record Remedy(String text, ImmutableList<CibEdit> edits) {
  private static final String ADDED = "rehearsal-added";
  private static final ImmutableSet<String> LIMITING =
      ImmutableSet.of(
          "migration-threshold",
          "is-managed",
          "maintenance",
          "maintenance-mode",
          "standby",
          "multiple-active",
          "clone-max",
          "clone-min",
          "symmetric-cluster",
          "placement-strategy");

  Remedy(String text, CibEdit... edits) {
    this(text, ImmutableList.copyOf(edits));
  }

  static List<Remedy> candidates(Element cib, String service) {
    Cib read = checked(cib);
    Set<String> tied = tiedTo(read, service);
    List<Remedy> all = new ArrayList<>(List.of(device(read)));
    for (Element constraint : read.section(CibSection.CONSTRAINTS).children()) {
      if (constraint.has("rsc-pattern") || names(constraint).anyMatch(tied::contains)) {
        all.add(new Remedy("remove the constraint " + constraint.id(), removal(constraint)));
      }
    }
    Stream.concat(
            read.section(CibSection.RESOURCES).children().stream()
                .filter(resource -> tied.contains(resource.id())),
            read.configuration().children().stream().filter(section -> !section.is("resources")))
        .flatMap(Element::descendants)
        .flatMap(Remedy::ofElement)
        .forEach(all::add);
    all.add(new Remedy("add a node", node(1)));
    all.add(new Remedy("add two nodes", node(1), node(2)));
    return all;
  }

  static Optional<Element> edited(Element cib, CibEdit... edits) {
    return CibEdits.apply(checked(cib), ImmutableList.copyOf(edits))
            instanceof EditResult.Applied applied
        ? Optional.of(applied.cib().root())
        : Optional.empty();
  }

  static Cib checked(Element cib) {
    try {
      return Cib.of(cib);
    } catch (CibException e) {
      throw new IllegalArgumentException("the command has checked the CIB", e);
    }
  }

  private static Stream<Remedy> ofElement(Element element) {
    String name = element.attribute("name", "");
    if (element.is(NvPair.TAG) && LIMITING.contains(name)) {
      return Stream.of(
          new Remedy(
              lenientFormat(
                  "remove %s=%s (%s)", name, element.attribute("value", ""), element.id()),
              removal(element)));
    }
    if (element.is("op") && element.has("on-fail")) {
      return Stream.of(
          new Remedy(
              "remove on-fail from the operation " + element.id(),
              new CibEdit.Modify(
                  "resources",
                  element.with("on-fail", Task.of(name) == Task.STOP ? "fence" : "restart"),
                  false)));
    }
    if (!element.is("primitive")) {
      return Stream.empty();
    }
    Element monitor = Element.of("op", "id", ADDED, "name", "monitor", "interval", "17s");
    Function<Element, CibEdit> adding =
        operation ->
            new CibEdit.Modify(
                "resources",
                element.withChildren(
                    List.of(
                        element
                            .child("operations")
                            .orElse(Element.of("operations"))
                            .plus(operation))),
                true);
    return Stream.of(
        new Remedy("add a monitor to " + element.id(), adding.apply(monitor)),
        new Remedy(
            "add a monitor for the promoted role to " + element.id(),
            adding.apply(monitor.with("role", "Promoted"))));
  }

  /**
   * Adds a fence device that can fence every node. A node with fencing levels uses only the devices
   * in its levels, so such a node also gets a level with the new device.
   */
  private static Remedy device(Cib cib) {
    ImmutableList.Builder<CibEdit> edits = ImmutableList.builder();
    edits.add(
        new CibEdit.Modify(
            "resources",
            Element.of("primitive", "id", ADDED, "class", "stonith", "type", "fence_any"),
            true));
    cib.configuration().at("fencing-topology").stream()
        .flatMap(topology -> topology.children().stream())
        .forEach(level ->
            edits.add(
                new CibEdit.Modify(
                    "fencing-topology",
                    level
                        .with("id", ADDED + level.id())
                        .with("index", Integer.toString(FencingTopology.MAX_INDEX))
                        .with("devices", ADDED),
                    true)));
    return new Remedy("add a fence device for the node", edits.build());
  }

  private static CibEdit node(int number) {
    return new CibEdit.Modify(
        "nodes", Element.of("node", "id", ADDED + number, "uname", "zz-" + ADDED + number), true);
  }

  private static CibEdit removal(Element element) {
    return new CibEdit.Delete("configuration", Element.of(element.name(), "id", element.id()));
  }

  private static Set<String> tiedTo(Cib cib, String service) {
    List<List<String>> bonds =
        Stream.of("resources", "constraints", "tags")
            .flatMap(section -> cib.configuration().children(section).stream())
            .flatMap(section -> section.children().stream())
            .map(element -> names(element).toList())
            .toList();
    Set<String> tied = new HashSet<>(List.of(service));
    for (boolean grown = true; grown; ) {
      grown = false;
      for (List<String> bond : bonds) {
        grown |= !Collections.disjoint(tied, bond) && tied.addAll(bond);
      }
    }
    return tied;
  }

  private static Stream<String> names(Element element) {
    return element
        .descendants()
        .flatMap(part ->
            Stream.of("id", "rsc", "with-rsc", "first", "then", "template")
                .flatMap(name -> part.attribute(name).stream()));
  }
}
