package io.systole.scheduler.display;

import com.google.common.collect.Lists;
import io.systole.cib.resources.LocationConstraint;
import io.systole.cib.resources.LocationConstraint.Subject;
import io.systole.cib.rules.RuleInput;
import io.systole.scheduler.preferences.Lookup;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Parameters;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The location constraints that keep resources from nodes, the last one first. */
final class BansSection {

  private final View view;
  private final String prefix;
  private final Lookup lookup;

  /**
   * @param prefix with which the ids of those begin that are shown
   */
  BansSection(View view, String prefix) {
    this.view = view;
    this.prefix = prefix;
    this.lookup = new Lookup(view.cluster());
  }

  /**
   * A node that a resource is kept from.
   *
   * @param id of the constraint, or of its rule
   */
  private record Ban(String id, Resource resource, Node node, int score, boolean promoted) {}

  boolean write(Outline out, boolean apart) {
    LazyList list = new LazyList(out, "Negative Location Constraints", apart);
    for (Ban ban : shown()) {
      list.entry()
          .item(
              ban.id()
                  + "\tprevents "
                  + ban.resource().id()
                  + " from running "
                  + (ban.promoted() ? "in Promoted role " : "")
                  + "on "
                  + view.name(ban.node()));
    }
    return list.end();
  }

  private List<Ban> shown() {
    List<Ban> bans = new ArrayList<>();
    Element configuration = view.cluster().cib().child("configuration").orElseThrow();
    for (Element constraint :
        configuration.child("constraints").map(c -> c.children("rsc_location")).stream()
            .flatMap(List::stream)
            .toList()) {
      read(constraint, bans);
    }
    return Lists.reverse(bans).stream()
        .filter(ban -> ban.score() < 0 && ban.id().startsWith(prefix))
        .filter(ban ->
            view.resources().names(ban.resource()) || view.resources().names(ban.resource().top()))
        .toList();
  }

  private void read(Element xml, List<Ban> bans) {
    LocationConstraint constraint = LocationConstraint.of(xml, view.cluster().references());
    for (Subject subject : constraint.named()) {
      for (Resource resource : lookup.resources(subject.id())) {
        read(xml.id(), constraint, subject, resource, bans);
      }
    }
    for (Resource resource : view.cluster().topLevel()) {
      constraint
          .matched(resource.id())
          .ifPresent(subject -> read(xml.id(), constraint, subject, resource, bans));
    }
  }

  private void read(
      String id,
      LocationConstraint constraint,
      Subject subject,
      Resource resource,
      List<Ban> bans) {
    Optional<LocationConstraint.NodeScore> named = constraint.byNode();
    if (named.isPresent()) {
      Node node = view.cluster().node(named.get().node());
      if (node != null) {
        bans.add(new Ban(id, resource, node, named.get().score(), isPromoted(subject.role())));
      }
      return;
    }
    for (Element rule : constraint.rules()) {
      boolean promoted = isPromoted(rule.attribute("role", subject.role()));
      for (Node node : Lists.reverse(view.cluster().nodes())) {
        LocationConstraint.score(rule, input(resource, node, subject))
            .ifPresent(score -> bans.add(new Ban(rule.id(), resource, node, score, promoted)));
      }
    }
  }

  private static boolean isPromoted(String role) {
    return Role.parse(role).filter(r -> r == Role.PROMOTED).isPresent();
  }

  private RuleInput input(Resource resource, Node node, Subject subject) {
    return view.cluster()
        .ruleInput()
        .withNode(node.attributes())
        .withResource(resource.agent())
        .withValues(Parameters.of(view.cluster(), resource, node), resource.meta())
        .withMatches(subject.matches());
  }

  /** Empty if there are none. */
  Optional<Element> xml() {
    List<Ban> shown = shown();
    return shown.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Element.of("bans").withChildren(shown.stream().map(BansSection::xml).toList()));
  }

  private static Element xml(Ban ban) {
    Element.Builder xml =
        Element.builder("ban")
            .attribute("id", ban.id())
            .attribute("resource", ban.resource().id())
            .attribute("node", ban.node().name())
            .attribute("weight", ban.score());
    ResourceXml.flag(xml, "promoted-only", ban.promoted());
    ResourceXml.flag(xml, "master_only", ban.promoted());
    return xml.build();
  }
}
