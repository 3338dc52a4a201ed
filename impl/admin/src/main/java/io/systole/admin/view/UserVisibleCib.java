package io.systole.admin.view;

import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.NvPair;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.xml.Element;
import java.util.stream.Stream;

/**
 * The part of the CIB that a user may read, adjusted for Pacemaker's status display. Quorum, DC and
 * maintenance mode are copied from the whole CIB. Hidden resources are removed, so they do not
 * appear as orphans. Resources and nodes with a hidden state are removed too, because the display
 * cannot mark a state as hidden.
 */
public record UserVisibleCib(Element cib) {

  public static UserVisibleCib of(CibWithAclUser view) {
    AclVisibility visibility = view.visibility();
    if (visibility.showsAll()) {
      return new UserVisibleCib(view.whole());
    }
    ClusterState whole = Services.present(view.whole());
    Element part =
        known(visibility.seen(), visibility).with("have-quorum", whole.quorate() ? "1" : "0");
    for (Node node : whole.nodes()) {
      if (node.coordinator() && visibility.showsState(node.name())) {
        part = part.with("dc-uuid", node.id());
      }
    }
    ClusterState own = Services.present(part);
    boolean maintenance = whole.options().is(ClusterOption.MAINTENANCE_MODE);
    if (maintenance != own.options().is(ClusterOption.MAINTENANCE_MODE)) {
      part = withOption(part, "maintenance-mode", maintenance);
    }
    // The option fencing-enabled affects which nodes are shown as unclean. The user may lack the
    // right to read the option, so reveal it only if the display would otherwise be wrong.
    if (own.nodes().stream()
        .anyMatch(node ->
            Stream.ofNullable(whole.node(node.name()))
                .anyMatch(real -> real.unclean() != node.unclean()))) {
      part = withOption(part, "fencing-enabled", whole.options().fencing());
    }
    return new UserVisibleCib(part);
  }

  /** Asks for the user's part of the CIB, adjusted for Pacemaker's status display. */
  public record Displayed() implements CibQuestion<UserVisibleCib> {
    @Override
    public Class<UserVisibleCib> result() {
      return UserVisibleCib.class;
    }

    @Override
    public UserVisibleCib answer(CibWithAclUser view) {
      return UserVisibleCib.of(view);
    }
  }

  private static Element known(Element element, AclVisibility visibility) {
    return element.withChildren(
        element.children().stream()
            .filter(child -> isKnown(child, visibility))
            .map(child -> known(child, visibility))
            .toList());
  }

  private static boolean isKnown(Element element, AclVisibility visibility) {
    return switch (element.name()) {
      case "node", "node_state" -> visibility.showsState(element.attribute("uname", ""));
      case "lrm_resource", "primitive", "group", "clone", "master", "bundle" ->
          visibility.showsState(element.id());
      default -> true;
    };
  }

  private static Element withOption(Element cib, String name, boolean value) {
    String id = "displayed-" + name;
    Element set =
        Element.of("cluster_property_set", "id", id, "score", "INFINITY")
            .plus(NvPair.of(id + "-value", name, Boolean.toString(value)));
    Element configuration = cib.child("configuration").orElse(Element.of("configuration"));
    Element options = configuration.child("crm_config").orElse(Element.of("crm_config"));
    return with(cib, with(configuration, options.plus(set)));
  }

  private static Element with(Element parent, Element child) {
    return parent.withoutChildren(old -> old.is(child.name())).plus(child);
  }
}
