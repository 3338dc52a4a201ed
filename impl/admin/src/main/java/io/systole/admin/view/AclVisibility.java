package io.systole.admin.view;

import static com.google.common.collect.ImmutableSet.toImmutableSet;
import static java.util.Objects.requireNonNullElse;

import com.google.common.collect.Comparators;
import com.google.common.collect.Sets;
import io.systole.admin.AdminException;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.cib.options.NvPair;
import io.systole.cib.secrets.SecretNames;
import io.systole.cib.secrets.SecretRedaction;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The names and states that access lists hide from a user. They are found by comparing the whole
 * CIB with the part that the user may read.
 */
public final class AclVisibility {

  /** Stands for a hidden resource, node, constraint or score. */
  public static final String HIDDEN = SecretNames.HIDDEN;

  private static final Pattern WORD =
      Pattern.compile("[\\p{L}\\p{N}_-]++(?:[.:][\\p{L}\\p{N}_-]++)*+");
  private static final Pattern SCORE = Pattern.compile("-?(\\d+|INFINITY)");

  private final Element seen;
  private final Extent extent;

  /** The hidden names of resources, nodes, constraints, rules and tickets. */
  private final Set<String> hiddenNames = new HashSet<>();

  /** The resources and nodes whose entries in the status section are hidden. */
  private final Set<String> hiddenStates = new HashSet<>();

  private final Map<String, Element> readable = new HashMap<>();

  /** How much of the CIB a user may read, in rising order. */
  public enum Extent {
    PART,
    /** The user may read all of the CIB apart from some secrets, alerts or access lists. */
    CLUSTER,
    ALL
  }

  private AclVisibility(Element seen, Extent extent) {
    this.seen = seen;
    this.extent = extent;
  }

  /** Compares a CIB with the part of it that the user may read. */
  public static AclVisibility of(Element whole, Element seen) {
    if (whole.equals(seen)) {
      return new AclVisibility(seen, Extent.ALL);
    }
    AclVisibility visibility =
        new AclVisibility(
            seen, deciding(whole).equals(deciding(seen)) ? Extent.CLUSTER : Extent.PART);
    parts(seen, "configuration")
        .filter(one ->
            one.has("id") && !one.name().matches("resource_ref|obj_ref|role|node|acl_target"))
        .forEach(one -> visibility.readable.put(one.id(), one));
    ClusterState state = Services.present(whole);
    visibility.findNames(whole, state);
    visibility.findStates(whole, state);
    return visibility;
  }

  /** The error for a request, such as "a switchover", that needs read access to the whole CIB. */
  public static AdminException refusal(String result) {
    return new AdminException(
        AdminException.Kind.NOT_ALLOWED, result + " needs the right to read the whole CIB", "");
  }

  /** Combines this visibility with the one after a change. A name hidden in either is hidden. */
  public AclVisibility plus(AclVisibility after) {
    AclVisibility both = new AclVisibility(after.seen, Comparators.min(extent, after.extent));
    for (AclVisibility side : List.of(this, after)) {
      both.hiddenNames.addAll(side.hiddenNames);
      both.hiddenStates.addAll(side.hiddenStates);
      both.readable.putAll(side.readable);
    }
    // A name that the user could read before stays visible, even if the change deletes it.
    both.hiddenNames.removeIf(name -> readable.containsKey(name) && shows(name));
    return both;
  }

  /** The user's part of the CIB. */
  public Element seen() {
    return seen;
  }

  public boolean showsAll() {
    return extent == Extent.ALL;
  }

  /** Whether nothing is hidden but secrets, alerts and access lists. */
  public boolean showsCluster() {
    return extent != Extent.PART;
  }

  /** Whether the user may know of a resource, instance, node, constraint or ticket. */
  public boolean shows(String name) {
    return !hiddenNames.contains(name)
        && !hiddenNames.contains(ActivePrimitives.configuredId(name));
  }

  /** Whether the user may know the state of a resource or node. */
  public boolean showsState(String name) {
    return shows(name) && !hiddenStates.contains(ActivePrimitives.configuredId(name));
  }

  public String name(String name) {
    return shows(name) ? name : HIDDEN;
  }

  /** Masks hidden names in a scheduler's text. Numbers are masked too: they can be scores. */
  public String text(String text) {
    return showsCluster()
        ? text
        : WORD.matcher(text)
            .replaceAll(
                word -> SCORE.matcher(word.group()).matches() ? HIDDEN : name(word.group()));
  }

  /** Masks the hidden names in a text. */
  public String names(String text) {
    return showsCluster() ? text : WORD.matcher(text).replaceAll(word -> name(word.group()));
  }

  Extent extent() {
    return extent;
  }

  /** An element of the configuration as the user reads it. */
  public Optional<Element> element(String id) {
    return Optional.ofNullable(readable.get(id));
  }

  private void findNames(Element whole, ClusterState state) {
    Set<String> configured = values(parts(whole, "configuration", "resources"), "id");
    Set<String> recorded =
        values(parts(seen, "status").filter(one -> one.is("lrm_resource")), "id");
    for (Resource resource : state.resources()) {
      // A resource generated for a bundle or guest is visible if that bundle or guest is visible.
      String source =
          (configured.contains(resource.configId())
                  ? resource
                  : requireNonNullElse(resource.container(), resource).outermost())
              .configId();
      if (!readable.containsKey(source)
          && (configured.contains(source)
              || !recorded.contains(ActivePrimitives.configuredId(source)))) {
        hiddenNames.add(resource.configId());
      }
    }
    Set<String> named = values(seen.descendants(), "uname");
    state.nodes().stream()
        .filter(node -> node.connection() == null && !named.contains(node.name()))
        .forEach(node -> hiddenNames.add(node.name()));
    parts(whole, "configuration", "constraints")
        .filter(one -> one.has("id") && !one.is("resource_ref") && !readable.containsKey(one.id()))
        .forEach(one -> hiddenNames.add(one.id()));
    hiddenNames.addAll(Sets.difference(tickets(whole), tickets(seen)));
  }

  private void findStates(Element whole, ClusterState state) {
    Set<Element> status =
        parts(seen, "status").filter(one -> one.is("lrm_resource")).collect(toImmutableSet());
    parts(whole, "status")
        .filter(one -> one.is("lrm_resource") && !status.contains(one))
        .forEach(one -> hiddenStates.add(ActivePrimitives.configuredId(one.id())));
    hiddenStates.addAll(
        Sets.difference(
            values(parts(whole, "status"), "uname"), values(parts(seen, "status"), "uname")));
    for (Resource resource : state.resources()) {
      if (resource.isPrimitive()
          && hiddenStates.contains(resource.configId())
          && shows(resource.configId())) {
        hiddenStates.add(resource.outermost().id());
      }
    }
  }

  private static Set<String> tickets(Element cib) {
    return Sets.union(
        values(parts(cib, "configuration"), "ticket"),
        values(parts(cib, "status", "tickets"), "id"));
  }

  private static Set<String> values(Stream<Element> elements, String attribute) {
    return elements
        .flatMap(one -> one.attribute(attribute).stream())
        .map(ActivePrimitives::configuredId)
        .collect(toImmutableSet());
  }

  private static Stream<Element> parts(Element cib, String... path) {
    return cib.at(path).stream().flatMap(Element::descendants);
  }

  private static Element deciding(Element element) {
    return element.withChildren(
        element.children().stream()
            .filter(one ->
                !one.is("acls")
                    && !one.is("alerts")
                    && !(one.is(NvPair.TAG) && !SecretRedaction.STANDARD.secrets(one).isEmpty()))
            .map(AclVisibility::deciding)
            .toList());
  }
}
