package io.systole.tools.pacemaker.resource;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.cib.CibFragments;
import io.systole.cib.values.Score;
import io.systole.scheduler.display.TextListWriter;
import io.systole.scheduler.preferences.Colocation;
import io.systole.scheduler.preferences.Preferences;
import io.systole.scheduler.preferences.ScoreContribution;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** {@code crm_resource --constraints} and {@code --stack}: prints a resource's constraints. */
final class ConstraintTree {

  /** Limits a chain of colocations, because the indented output grows quadratically with depth. */
  private static final int MAX_DEPTH = 500;

  static final Comparator<Colocation> BY_NAME =
      Comparator.<Colocation, String>comparing(with -> with.dependent().id())
          .thenComparing(with -> with.primary().id());

  private final CrmResourceInvocation request;
  private final boolean recursive;
  private final Preferences preferences;
  private final ImmutableListMultimap<Resource, ScoreContribution> locations;
  private final TextListWriter text = new TextListWriter();
  private final Element.Builder xml = Element.builder("constraints");
  private final Set<Resource> visited = new HashSet<>();

  ConstraintTree(CrmResourceInvocation request, boolean recursive) {
    this.request = request;
    this.recursive = recursive;
    this.preferences = Preferences.of(request.cluster());
    Set<String> ids =
        CibFragments.locations(request.cluster().cib())
            .map(Element::id)
            .collect(Collectors.toSet());
    this.locations =
        preferences.contributions().stream()
            .filter(part -> ids.contains(part.element()))
            .collect(
                ImmutableListMultimap.toImmutableListMultimap(
                    ScoreContribution::resource, part -> part));
  }

  void show() throws AdminException {
    Resource resource = request.has("force") ? request.resource() : request.resource().top();
    locations(resource);
    colocations(resource, true, 0);
    visited.clear();
    colocations(resource, false, 0);
    request.answer().add(text, ImmutableList.of(xml.build()));
  }

  private void locations(Resource resource) {
    List<ScoreContribution> all = new ArrayList<>(locations.get(resource));
    for (Preferences.LocationForRole location : preferences.locationsForRole(resource)) {
      for (Node node : request.cluster().nodes()) {
        if (location.scores().has(node.index())) {
          all.add(
              new ScoreContribution(
                  resource, node, location.scores().get(node.index()), location.id(), ""));
        }
      }
    }
    if (all.isEmpty()) {
      return;
    }
    text.begin("Locations");
    for (ScoreContribution part : all) {
      String score = Score.text(part.score());
      text.item(
          lenientFormat(
              "Node %s (score=%s, id=%s, rsc=%s)",
              part.node().name(), score, part.element(), resource.id()));
      xml.child(
          Element.of(
              "rsc_location",
              "node",
              part.node().name(),
              "rsc",
              resource.id(),
              "id",
              part.element(),
              "score",
              score));
    }
    text.end();
  }

  private void colocations(Resource resource, boolean dependents, int depth) throws AdminException {
    if (depth > MAX_DEPTH) {
      throw new AdminException(
          Kind.ERROR, "the chain of colocations is longer than " + MAX_DEPTH, "Use --constraints.");
    }
    visited.add(resource);
    List<Colocation> all =
        (dependents ? preferences.dependents(resource) : preferences.dependsOn(resource))
            .stream().filter(Colocation::explicit).sorted(BY_NAME).toList();
    if (all.isEmpty()) {
      return;
    }
    text.begin(
        lenientFormat(
            dependents ? "Resources colocated with %s" : "Resources %s is colocated with",
            resource.id()));
    for (Colocation colocation : all) {
      Resource other = dependents ? colocation.dependent() : colocation.primary();
      xml.child(xml(colocation));
      if (visited.contains(other)) {
        text.item(other.id() + " (id=" + colocation.id() + " - loop)");
        continue;
      }
      String role =
          role(colocation.primaryRole())
              .map(name -> (dependents ? ", needs role=" : ", with role=") + name)
              .orElse("");
      text.item(
          lenientFormat(
              "%s (score=%s%s, id=%s)",
              other.id(), Score.text(colocation.score()), role, colocation.id()));
      text.indent();
      locations(other);
      if (recursive) {
        colocations(other, dependents, depth + 1);
      }
      text.end();
    }
    text.end();
  }

  private static Element xml(Colocation colocation) {
    return Element.builder("rsc_colocation")
        .attribute("id", colocation.id())
        .attribute("rsc", colocation.dependent().id())
        .attribute("with-rsc", colocation.primary().id())
        .attribute("score", Score.text(colocation.score()))
        .attribute("node-attribute", colocation.byName() ? "#uname" : colocation.attribute())
        .attribute("rsc-role", role(colocation.dependentRole()))
        .attribute("with-rsc-role", role(colocation.primaryRole()))
        .build();
  }

  private static Optional<String> role(Role role) {
    return switch (role) {
      case PROMOTED -> Optional.of("Promoted");
      case UNPROMOTED -> Optional.of("Unpromoted");
      default -> Optional.empty();
    };
  }
}
