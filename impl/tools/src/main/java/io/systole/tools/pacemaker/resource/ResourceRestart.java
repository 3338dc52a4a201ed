package io.systole.tools.pacemaker.resource;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.WaitForIdle;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.tools.resource.ManualConstraint;
import io.systole.xml.Element;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * {@code crm_resource --restart}: bans the resource until it has stopped. The ban has an end, so
 * that a command that is killed meanwhile does not leave the resource stopped for good.
 *
 * @param timeout of the stop, and again of the start
 */
record ResourceRestart(ResourceRequest request, Duration timeout) {

  void run() throws AdminException {
    if (ResourceRequest.isOfFile(request.context(), request.line())) {
      throw AdminException.usage(
          "only a running cluster can restart a resource", "Unset CIB_file and CIB_shadow.");
    }
    Resource named = request.wholeResource();
    boolean cloned = named.top().isClone() || named.top().isBundle();
    String id = cloned ? named.top().id() : named.id();
    if (!isActive(request)) {
      throw new AdminException(
          Kind.NO_SUCH,
          id
              + " is not running "
              + request.node().map(node -> "on " + node.name()).orElse("anywhere")
              + " and so cannot be restarted",
          "");
    }
    if (!named.status().managed()) {
      throw new AdminException(
          Kind.ERROR, id + " is not managed", "The cluster would not stop it.");
    }
    Element ban = ban(id, request.node().filter(_ -> cloned));
    request
        .access()
        .edit(
            ManualConstraint.removal(ban.id()),
            Element.of("create", "section", "constraints").plus(ban));
    try {
      request.answer().note("Waiting for " + id + " to stop");
      WaitForIdle.await(request.context().cluster(), timeout);
      if (isActive(request.again())) {
        throw failed(id, "stop");
      }
    } finally {
      request.access().edit(ManualConstraint.removal(ban.id()));
    }
    request.answer().note("Waiting for " + id + " to start again");
    WaitForIdle.await(request.context().cluster(), timeout);
    if (request.again().places(false).size() < request.places(false).size()) {
      throw failed(id, "start");
    }
  }

  private static boolean isActive(ResourceRequest now) throws AdminException {
    Optional<Node> only = now.node();
    return now.places(false).stream().anyMatch(node -> only.orElse(node).equals(node));
  }

  private Element ban(String resource, Optional<Node> node) {
    String id = "cli-restart-" + resource;
    String end =
        Instant.ofEpochSecond(request.cluster().now() + 1 + timeout.toSeconds()).toString();
    Element.Builder rule =
        Element.builder("rule")
            .attributes("id", id + "-rule", "score", "-INFINITY")
            .child(Element.of("date_expression", "id", id + "-end", "operation", "lt", "end", end));
    node.ifPresent(on ->
        rule.child(
            Element.of(
                "expression",
                "id",
                id + "-node",
                "attribute",
                "#uname",
                "operation",
                "eq",
                "value",
                on.name())));
    return Element.of("rsc_location", "id", id, "rsc", resource).plus(rule.build());
  }

  private static AdminException failed(String id, String verb) {
    return new AdminException(Kind.ERROR, id + " did not " + verb, "See: systole why " + id);
  }
}
