package io.systole.tools.pacemaker.resource;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.actions.BasicResourceActions;
import io.systole.admin.actions.MoveOrBanConstraint;
import io.systole.cib.rules.Dates;
import io.systole.cib.rules.IsoDateTime;
import io.systole.cib.values.IsoDuration;
import io.systole.kernel.NodeName;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.ToolException;
import io.systole.tools.pacemaker.CibErrorMessages;
import io.systole.xml.Element;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/** {@code crm_resource --move}, {@code --ban}, {@code --clear}: edits location constraints. */
record ResourceMoves(CrmResourceInvocation request) {

  void move() throws AdminException {
    String id = request.wholeResource().configId();
    Optional<Node> node = request.node();
    if (node.isEmpty()) {
      ban();
      return;
    }
    List<Node> places = request.places(isPromoted());
    boolean isThere = places.equals(ImmutableList.of(node.get()));
    if (isThere && !request.has("force")) {
      throw ToolException.terse(
          ExitCode.EXISTS,
          CibErrorMessages.OPERATION + ExitCode.EXISTS.description(),
          id + " runs there already. Add --force to make the constraint nevertheless.");
    }
    make(false, node.get());
    if (request.has("force") && !isThere && places.size() == 1) {
      make(true, places.getFirst());
    }
  }

  void ban() throws AdminException {
    String id = request.wholeResource().configId();
    List<Node> places =
        request.has("node") ? request.node().stream().toList() : request.places(false);
    List<Node> meant = places.size() > 1 ? request.places(true) : places;
    if (meant.size() != 1) {
      throw AdminException.usage(
          lenientFormat(
              "Resource '%s' not moved: active in %s locations.\n"
                  + "To prevent '%s' from running on a specific location, specify a node.",
              id, places.size(), id),
          "");
    }
    make(true, meant.getFirst());
  }

  void clear() throws AdminException {
    Optional<String> resource =
        request.has("expired") && !request.has("resource")
            ? Optional.empty()
            : Optional.of(request.wholeResource().configId());
    Optional<Node> node = request.node();
    BasicResourceActions.clear(
            request.access(),
            request.cluster().cib(),
            location ->
                (resource.isEmpty() || resource.equals(location.attribute("rsc")))
                    && (node.isEmpty() || isAbout(location, node.get()))
                    && (!request.has("expired") || isExpired(location)))
        .forEach(id -> note("Removing constraint: " + id));
  }

  private static boolean isAbout(Element location, Node node) {
    return location
        .descendants()
        .anyMatch(part ->
            NodeName.same(
                part.attribute(part.is("expression") ? "value" : "node", ""), node.name()));
  }

  private boolean isExpired(Element location) {
    return location
        .descendants()
        .filter(part -> part.is("date_expression"))
        .anyMatch(date ->
            Dates.parse(date.attribute("end", ""), 0, request.cluster().sets().zone())
                    .orElse(Long.MAX_VALUE)
                <= request.cluster().now());
  }

  private boolean isPromoted() throws AdminException {
    return (request.has("promoted") || request.has("master"))
        && request.primitives().stream().anyMatch(ResourceMoves::isPromotable);
  }

  private static boolean isPromotable(Resource resource) {
    Resource parent = resource.parent();
    return parent != null && (parent.promotable() || isPromotable(parent));
  }

  private void make(boolean ban, Node node) throws AdminException {
    String id = request.resource().configId();
    MoveOrBanConstraint constraint =
        new MoveOrBanConstraint(ban, id, node.name(), isPromoted(), until());
    constraint.make(request.access(), request.cluster().cib());
    constraint.until().ifPresent(end -> note("Migration will take effect until: " + end));
    if (ban) {
      note(
          lenientFormat(
              "WARNING: Creating rsc_location constraint '%s' with a score of -INFINITY for"
                  + " resource %s on %s.",
              constraint.id(), id, node.name()));
      note(
          lenientFormat(
              "\tThis will prevent %s from %s on %s until the constraint is removed using the"
                  + " clear option or by editing the CIB with an appropriate tool.",
              id, constraint.promoted() ? "being promoted" : "running", node.name()));
      note("\tThis will be the case even if " + node.name() + " is the last node in the cluster");
    }
  }

  private Optional<String> until() throws AdminException {
    String lifetime = request.line().getOptionValue("lifetime");
    if (lifetime == null) {
      return Optional.empty();
    }
    IsoDateTime end =
        IsoDuration.read(lifetime)
            .flatMap(IsoDateTime.ofEpochSecond(request.cluster().now(), 0)::plus)
            .orElseThrow(() ->
                new AdminException(
                    Kind.INVALID_PARAMETER,
                    "--lifetime '" + lifetime + "' is no duration",
                    "Write it as PT30M or P1D."));
    return Optional.of(MoveOrBanConstraint.end(end.local().toInstant(ZoneOffset.UTC)));
  }

  private void note(String line) {
    if (!request.has("quiet")) {
      request.answer().note(line);
    }
  }
}
