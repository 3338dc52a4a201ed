package io.systole.admin.actions;

import io.systole.admin.AdminException;
import io.systole.admin.access.CibAccess;
import io.systole.admin.access.CibFragments;
import io.systole.admin.change.Action;
import io.systole.admin.change.Goal;
import io.systole.admin.change.Target;
import io.systole.admin.edits.Draft;
import io.systole.admin.edits.ManualLocations;
import io.systole.admin.edits.SettingWriter;
import io.systole.admin.edits.TemporaryStop;
import io.systole.admin.plan.Forecast;
import io.systole.admin.view.CibQuestion;
import io.systole.scheduler.Origin;
import io.systole.scheduler.Plan;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.why.Why;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The small actions on one resource. They need no more rights than those to what they write. */
public final class ResourceControl {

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
      if (!resource(target, id).is("primitive")) {
        var _ = new CibQuestion.Throughout(id, name, value).askIfRestricted(target.session().cib());
      }
      Draft draft = Draft.of(target, target.cib());
      if (name.equals("target-role")) {
        boolean stops = value.equals("Stopped");
        if (!stops) {
          TemporaryStop.lift(draft, id)
              .forEach(stop -> target.note("this ends the temporary stop " + stop));
        }
        target.expect(stops ? Goal.stopped(id) : Goal.started(id, 1));
      }
      SettingWriter.setThroughout(draft, id, name, value);

      target.merge(draft.cib());
      return id;
    };
  }

  /** Makes a resource prefer a node above all, or with {@code ban} keeps it away from that node. */
  public static Action<Placed> place(boolean ban, String id, String node, Instant now) {
    return target -> {
      Element _ = resource(target, id);
      ManualConstraint constraint =
          ManualConstraint.lasting(ban, id, CibFragments.knownNode(target.cib(), node));
      Draft draft = Draft.of(target, target.cib());
      String made = ManualLocations.put(draft, constraint.element());
      target.merge(draft.cib());
      target.expect(ban ? Goal.off(id, constraint.node()) : Goal.on(id, constraint.node()));
      Plan plan = Forecast.explained(target.access().query(""), now.getEpochSecond(), Origin.LIVE);
      Resource moved = Why.find(plan, id);
      Node wanted = ban ? null : plan.cluster().node(constraint.node());
      return new Placed(made, moved == null ? List.of() : Why.of(plan, moved, wanted).answer());
    };
  }

  /** Removes the constraints that moves and bans of a resource have left, and returns their ids. */
  public static Action<List<String>> clear(String id) {
    return target -> {
      Element _ = resource(target, id);
      Draft draft = Draft.of(target, target.cib());
      List<String> removed = new ArrayList<>(ManualLocations.clear(draft, id));
      removed.addAll(TemporaryStop.lift(draft, id));
      target.merge(draft.cib());
      return removed;
    };
  }

  /** Removes those constraints of moves and bans that are meant, and returns their ids. */
  public static List<String> clear(CibAccess access, Element cib, Predicate<Element> meant)
      throws AdminException {
    List<String> ids =
        CibFragments.locations(cib)
            .filter(ManualLocations::isManual)
            .filter(meant)
            .map(Element::id)
            .toList();
    if (!ids.isEmpty()) {
      access.edit(ids.stream().map(ManualConstraint::removal).toArray(Element[]::new));
    }
    return ids;
  }

  private static Element resource(Target target, String id) throws AdminException {
    Element cib = target.cib();
    target.concerns(List.of(id));
    return CibFragments.resource(cib, id)
        .orElseThrow(() -> AdminException.noSuch("resource", id, CibFragments.resourceIds(cib)));
  }
}
