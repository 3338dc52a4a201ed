package io.systole.tools.pacemaker.resource;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.ResourceOption;
import io.systole.scheduler.display.ResourceListing;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import io.systole.tools.pacemaker.TextOrXmlOutput;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;

/** {@code crm_resource --why}: shows which settings keep a resource from running. */
record StopReasons(CrmResourceInvocation request) {

  void show() throws AdminException {
    if (request.has("resource")) {
      request
          .answer()
          .add(describe(request.resource(), request.primitives(), Element.builder("reason")));
      return;
    }
    Element.Builder all = Element.builder("resources");
    for (Resource top : request.cluster().topLevel()) {
      all.child(
          describe(
              top,
              ActivePrimitives.primitives(top).toList(),
              Element.builder("resource").attribute("id", top.id())));
    }
    request.answer().add(Element.of("reason").plus(all.build()));
  }

  private Element describe(Resource resource, List<Resource> primitives, Element.Builder reason)
      throws AdminException {
    Optional<Node> node = request.node();
    boolean runs =
        primitives.stream()
            .flatMap(primitive -> primitive.status().running().stream())
            .anyMatch(place -> node.orElse(place).equals(place));
    if (node.isEmpty()) {
      reason.attribute("running", Boolean.toString(runs));
    } else if (runs) {
      reason.attribute("running_on", node.get().name());
    }
    request
        .answer()
        .note(
            "Resource "
                + resource.configId()
                + (runs ? " is running" : " is not running")
                + node.map(on -> " on host " + on.name()).orElse(""));
    Element check =
        check(resource, node.<List<Node>>map(ImmutableList::of).orElse(request.cluster().nodes()));
    return (check.attributes().size() > 1 ? reason.child(check) : reason).build();
  }

  private Element check(Resource resource, List<Node> nodes) {
    String id = resource.top().id();
    TextOrXmlOutput answer = request.answer();
    Element.Builder check = Element.builder("check").attribute("id", id);
    Role target = resource.meta("target-role").flatMap(Role::parse).orElse(Role.UNKNOWN);
    if (target == Role.STOPPED) {
      check.attribute("remain_stopped", "true");
      answer.note("Configuration specifies '" + id + "' should remain stopped");
    }
    if (target == Role.UNPROMOTED && resource.top().promotable()) {
      check.attribute("promotable", "false");
      answer.note("Configuration specifies '" + id + "' should not be promoted");
    }
    if (!resource.status().managed()) {
      check.attribute("unmanaged", "true");
      answer.note(
          "Configuration prevents cluster from stopping or starting unmanaged '" + id + "'");
    }
    Node lock = resource.status().lockNode();
    if (lock != null) {
      check.attribute("locked-to", lock.name());
      answer.note("'" + id + "' is locked to node " + lock.name() + " due to shutdown");
    }
    if (!nodes.isEmpty()
        && !resource.metaIs(ResourceOption.ALLOW_UNHEALTHY_NODES)
        && nodes.stream().allMatch(new ResourceListing(request.cluster())::isUnhealthy)) {
      check.attribute("unhealthy", "true");
      answer.note(
          lenientFormat(
              "'%s' cannot run on unhealthy nodes due to node-health-strategy='%s'",
              id, request.cluster().options().text(ClusterOption.NODE_HEALTH_STRATEGY)));
    }
    return check.build();
  }
}
