package io.systole.admin.actions;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.CibAccess;
import io.systole.admin.access.ClusterClient;
import io.systole.admin.access.WaitForIdle;
import io.systole.admin.change.Target;
import io.systole.admin.status.Running;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps a resource stopped while an action works. The ban has an end, so that a caller that is
 * killed meanwhile does not leave the resource stopped for good.
 *
 * @param node empty for all nodes
 */
record TemporaryBan(String resource, Optional<String> node, Duration limit) {

  String id() {
    return "cli-restart-" + resource;
  }

  /** Makes all bans in one change, so that no resource moves away from another one. */
  static void make(CibAccess access, List<TemporaryBan> bans, long now) throws AdminException {
    access.edit(
        bans.stream()
            .flatMap(ban -> Stream.of(ManualConstraint.removal(ban.id()), ban.creation(now)))
            .toArray(Element[]::new));
  }

  static void lift(CibAccess access, List<TemporaryBan> bans) throws AdminException {
    access.edit(
        bans.stream().map(ban -> ManualConstraint.removal(ban.id())).toArray(Element[]::new));
  }

  private Element creation(long now) {
    String end = Instant.ofEpochSecond(now + 1 + limit.toSeconds()).toString();
    Element.Builder rule =
        Element.builder("rule")
            .attributes("id", id() + "-rule", "score", "-INFINITY")
            .child(
                Element.of("date_expression", "id", id() + "-end", "operation", "lt", "end", end));
    node.ifPresent(on ->
        rule.child(
            Element.of(
                "expression",
                "id",
                id() + "-node",
                "attribute",
                "#uname",
                "operation",
                "eq",
                "value",
                on)));
    return Element.of("create", "section", "constraints")
        .plus(Element.of("rsc_location", "id", id(), "rsc", resource).plus(rule.build()));
  }

  /** The state of the cluster once nothing is left to do for these resources. */
  static ClusterState settled(Target target, List<Resource> resources, Duration limit)
      throws AdminException {
    Set<String> ids =
        resources.stream()
            .flatMap(Running::primitives)
            .map(Resource::configId)
            .collect(toImmutableSet());
    try (ClusterClient client = target.session().cluster()) {
      return Services.present(WaitForIdle.untilSettled(client, limit, ids));
    }
  }

  static AdminException failed(String id, String verb) {
    return new AdminException(Kind.ERROR, id + " did not " + verb, "See: systole why " + id);
  }
}
