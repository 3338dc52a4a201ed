package io.systole.admin.actions;

import io.systole.admin.AdminException;
import io.systole.admin.access.CibFragments;
import io.systole.admin.change.Action;
import io.systole.admin.change.Target;
import io.systole.admin.edits.Pairs;
import io.systole.admin.plan.Forecast;
import io.systole.cib.resources.SetKind;
import io.systole.scheduler.Origin;
import io.systole.scheduler.Plan;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.why.Why;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;

/** The small actions on one resource. They need no more rights than those to what they write. */
public final class ResourceControl {

  private static final String MANUAL = "cli-";

  /**
   * A constraint that a move or ban has made.
   *
   * @param explanation why the resource will be where it will be
   */
  public record Placed(String constraint, List<String> explanation) {}

  private ResourceControl() {}

  /** Sets a meta-attribute, also in each member whose own value would overrule it. */
  public static Action<String> setMeta(String id, String name, String value) {
    return target -> {
      List<Element> edits =
          resource(target.cib(), id)
              .descendants()
              .filter(one ->
                  CibFragments.isResource(one)
                      && (one.id().equals(id) || Pairs.of(one, SetKind.OPTIONS).containsKey(name)))
              .map(holder ->
                  CibFragments.around(
                          target.cib(),
                          holder.id(),
                          CibFragments.metaAttribute(holder, name, value))
                      .orElseThrow())
              .toList();
      if (edits.size() == 1) {
        target.access().modify("resources", edits.getFirst());
      } else {
        Element merge = Element.of("modify", "section", "resources", "create", "true");
        target.access().edit(edits.stream().map(merge::plus).toArray(Element[]::new));
      }
      return id;
    };
  }

  /** Makes a resource prefer a node above all, or with {@code ban} keeps it away from that node. */
  public static Action<Placed> place(boolean ban, String id, String node, Instant now) {
    return target -> {
      Element _ = resource(target.cib(), id);
      ManualConstraint constraint =
          ManualConstraint.lasting(ban, id, CibFragments.knownNode(target.cib(), node));
      constraint.make(target.access(), target.cib());
      Plan plan = Forecast.explained(target.access().query(""), now.getEpochSecond(), Origin.LIVE);
      Resource moved = Why.find(plan, id);
      Node wanted = ban ? null : plan.cluster().node(constraint.node());
      return new Placed(
          constraint.id(), moved == null ? List.of() : Why.of(plan, moved, wanted).answer());
    };
  }

  /** Removes the constraints that moves and bans of a resource have left, and returns their ids. */
  public static Action<List<String>> clear(String id) {
    return target -> {
      Element _ = resource(target.cib(), id);
      return clear(target, location -> location.attribute("rsc", "").equals(id));
    };
  }

  /** Removes those constraints of moves and bans that are meant, and returns their ids. */
  public static List<String> clear(Target target, Predicate<Element> meant) throws AdminException {
    List<String> ids =
        CibFragments.locations(target.cib())
            .filter(one -> one.id().startsWith(MANUAL))
            .filter(meant)
            .map(Element::id)
            .toList();
    if (!ids.isEmpty()) {
      target.access().edit(ids.stream().map(ManualConstraint::removal).toArray(Element[]::new));
    }
    return ids;
  }

  private static Element resource(Element cib, String id) throws AdminException {
    return CibFragments.resource(cib, id)
        .orElseThrow(() -> AdminException.noSuch("resource", id, CibFragments.resourceIds(cib)));
  }
}
