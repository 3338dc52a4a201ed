package io.systole.cib.check;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.Finding;
import io.systole.cib.options.NvPair;
import io.systole.cib.values.Values;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Checks the rules that hold under every schema: elements have their essential attributes, and
 * references point to elements of the right kind.
 */
public final class StructureChecks {

  private static final ImmutableSortedSet<String> RESOURCES =
      ImmutableSortedSet.of("bundle", "clone", "group", "master", "primitive", "template");

  private static final ImmutableSortedSet<String> RESOURCES_AND_TAGS =
      ImmutableSortedSet.<String>naturalOrder().addAll(RESOURCES).add("tag").build();

  /** The XML attribute by which an element reuses another element of the same kind. */
  private static final String REFERENCE = "id-ref";

  /** For each id, the names of the elements that have the id. */
  private final ImmutableSetMultimap<String, String> kinds;

  private final List<Finding> findings = new ArrayList<>();

  private StructureChecks(Element cib) {
    ImmutableSetMultimap.Builder<String, String> named = ImmutableSetMultimap.builder();
    cib.descendants()
        .filter(element -> !element.id().isEmpty() && !IdChecks.isReference(element))
        .forEach(element -> named.put(element.id(), element.name()));
    this.kinds = named.build();
  }

  /**
   * Returns the errors: those about ids first, and then the others in document order.
   *
   * @param cib a whole document without its status
   */
  public static ImmutableList<Finding> check(Element cib) {
    StructureChecks structure = new StructureChecks(cib);
    // Allow a <tag> to list missing elements. Only some schemas forbid that.
    structure.findings.addAll(IdChecks.check(cib, true));
    TreeCursor.walk(cib, structure::check);
    return ImmutableList.copyOf(structure.findings);
  }

  private void check(TreeCursor place) {
    Element element = place.element();
    switch (element.name()) {
      case "primitive" -> primitive(place);
      case "group" -> children(place, "primitive");
      case "clone", "master" -> cloned(place);
      case "bundle", "template", "rsc_location", "tag" -> require(place, "id");
      case "nodes" -> nodes(place);
      case "node" -> require(place, "id", "uname");
      case "op" -> operation(place);
      case NvPair.TAG -> nvpair(place);
      case "rsc_colocation", "rsc_order", "rsc_ticket" -> constraint(place);
      case "resource_ref" -> refer(place, "id", RESOURCES_AND_TAGS);
      case "role" -> refer(place, "id", ImmutableSortedSet.of("acl_role"));
      case "fencing-level" -> fencingLevel(place);
      default -> {
        // The remaining kinds of element are left to schema validation.
      }
    }
    if (element.is("rsc_location")) {
      location(place);
    }
    if (element.has(REFERENCE)) {
      refer(place, REFERENCE, ImmutableSortedSet.of(element.name()));
    }
  }

  /** Reports duplicate node ids. The schemas do not check that node ids are unique. */
  private void nodes(TreeCursor place) {
    TreeSet<String> seen = new TreeSet<>();
    for (Element node : place.element().children("node")) {
      if (!node.id().isEmpty() && !seen.add(node.id())) {
        fault(
            place,
            lenientFormat("the node '%s' is there already", node.id()),
            "give each node an id of its own");
      }
    }
  }

  private void primitive(TreeCursor place) {
    Element primitive = place.element();
    require(place, "id");
    if (primitive.has("template")) {
      refer(place, "template", ImmutableSortedSet.of("template"));
      return;
    }
    require(place, "class", "type");
    if (primitive.attribute("class", "").equals("ocf") && !primitive.has("provider")) {
      fault(
          place,
          "it has no provider, and its class is ocf",
          "name the provider, as in provider=\"heartbeat\"");
    }
  }

  private void children(TreeCursor place, String child) {
    Element parent = place.element();
    require(place, "id");
    if (parent.children(child).isEmpty()) {
      fault(place, "it holds no <" + child + ">", "put one in, or remove it");
    }
  }

  private void cloned(TreeCursor place) {
    Element clone = place.element();
    require(place, "id");
    long held = clone.children().stream().filter(c -> c.is("primitive") || c.is("group")).count();
    if (held != 1) {
      fault(
          place,
          lenientFormat("it holds %s resources, and has to hold one", held),
          "put one primitive or one group into it");
    }
  }

  private void operation(TreeCursor place) {
    Element operation = place.element();
    if (operation.has(REFERENCE)) {
      return;
    }
    require(place, "id", "name", "interval");
    operation
        .attribute("interval")
        .filter(interval -> Values.strictDuration(interval).isEmpty())
        .ifPresent(interval ->
            fault(
                place,
                lenientFormat("its interval '%s' is no time", interval),
                "write a number with a unit, as in 30s"));
  }

  private void nvpair(TreeCursor place) {
    Element pair = place.element();
    if (!pair.has(REFERENCE)) {
      require(place, "id", "name");
    }
  }

  private void constraint(TreeCursor place) {
    Element constraint = place.element();
    require(place, "id");
    boolean sets = constraint.child("resource_set").isPresent();
    ImmutableList<String> refers =
        switch (constraint.name()) {
          case "rsc_colocation" -> ImmutableList.of("rsc", "with-rsc");
          case "rsc_order" -> ImmutableList.of("first", "then");
          default -> ImmutableList.of("rsc");
        };
    for (String attribute : refers) {
      if (constraint.has(attribute)) {
        refer(place, attribute, RESOURCES_AND_TAGS);
      } else if (!sets) {
        require(place, attribute);
      }
    }
    if (constraint.is("rsc_ticket")) {
      require(place, "ticket");
    }
  }

  private void location(TreeCursor place) {
    Element location = place.element();
    boolean sets = location.child("resource_set").isPresent();
    if (location.has("rsc")) {
      refer(place, "rsc", RESOURCES_AND_TAGS);
    } else if (!sets && !location.has("rsc-pattern")) {
      require(place, "rsc");
    }
    if (location.child("rule").isEmpty() && !location.has("node")) {
      fault(place, "it has neither a node nor a rule", "say which nodes it is about");
    }
    location
        .attribute("score")
        .filter(score -> Values.strictNumber(score).isEmpty())
        .ifPresent(score ->
            fault(
                place,
                lenientFormat("its score '%s' is no score", score),
                "write a whole number, INFINITY or -INFINITY"));
  }

  /** Checks a fencing level. Its devices need not exist: the fencer then tries the next level. */
  private void fencingLevel(TreeCursor place) {
    Element level = place.element();
    require(place, "id", "index", "devices");
    if (!level.has("target") && !level.has("target-pattern") && !level.has("target-attribute")) {
      fault(place, "it has no target", "name the node that it fences");
    }
  }

  private void require(TreeCursor place, String... attributes) {
    Element element = place.element();
    for (String attribute : attributes) {
      if (element.attribute(attribute, "").isEmpty()) {
        fault(
            place,
            lenientFormat("it has no %s", attribute),
            lenientFormat("give it the attribute %s", attribute));
      }
    }
  }

  private void refer(TreeCursor place, String attribute, ImmutableSortedSet<String> wanted) {
    String id = place.element().attribute(attribute, "");
    ImmutableList<String> found = kinds.get(id).asList();
    if (!found.isEmpty() && found.stream().noneMatch(wanted::contains)) {
      fault(
          place,
          lenientFormat("its %s '%s' is a %s", attribute, id, found.getFirst()),
          "name a " + String.join(" or ", wanted));
    }
  }

  private void fault(TreeCursor place, String reason, String remedy) {
    findings.add(place.error(reason, remedy));
  }
}
