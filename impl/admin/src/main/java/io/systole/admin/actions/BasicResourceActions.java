package io.systole.admin.actions;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import io.systole.admin.AdminException;
import io.systole.admin.access.CibAccess;
import io.systole.admin.change.Action;
import io.systole.admin.change.ActionWorkingCopy;
import io.systole.admin.change.GoalState;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.cib.PlanForecast;
import io.systole.admin.edits.Draft;
import io.systole.admin.edits.MoveAndBanConstraints;
import io.systole.admin.edits.SettingWriter;
import io.systole.admin.edits.TemporaryStop;
import io.systole.admin.plan.Step;
import io.systole.admin.view.UnreadableElementGuard;
import io.systole.cib.values.Values;
import io.systole.scheduler.Plan;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Origin;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.why.PlanExplainer;
import io.systole.xml.Element;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Simple actions on one resource. Each needs rights only to the CIB parts that it writes. */
public final class BasicResourceActions {

  /**
   * A constraint that a move or ban has made.
   *
   * @param explanation the reasons for the resource's new placement
   */
  public record Placed(String constraint, List<String> explanation) {}

  /**
   * How long a move or ban holds.
   *
   * @param length the duration; empty if the move or ban holds until it is cleared
   */
  public record Term(Instant now, Optional<Duration> length) {

    private static final Duration LONGEST = Duration.ofDays(366);

    /** Reads a time such as {@code 90s}, {@code 1h}, {@code 2d} or {@code PT30M}. */
    public static Term parse(Instant now, Optional<String> text) throws AdminException {
      if (text.isEmpty()) {
        return new Term(now, Optional.empty());
      }
      String time = text.get().strip().replaceFirst("(?i)^([0-9]+) ?d(ays?)?$", "P$1D");
      return new Term(
          now,
          Optional.of(
              Values.strictDuration(time)
                  .filter(length -> length.toSeconds() > 0 && length.compareTo(LONGEST) <= 0)
                  .orElseThrow(() ->
                      AdminException.usage(
                          "'" + text.get() + "' is no time for a move, ban or pause",
                          "Give 1 s to 366 days, as in 90s, 30min, 1h or 2d."))));
    }

    Optional<String> end() {
      return length.map(now::plus).map(MoveOrBanConstraint::end);
    }
  }

  private BasicResourceActions() {}

  /** Sets a meta-attribute, also in each member whose own value would overrule it. */
  public static Action<String> setMeta(String id, String name, String value) {
    return target -> {
      Element _ = resource(target, id);
      var _ =
          target
              .session()
              .cib()
              .askIfRestricted(new UnreadableElementGuard.Throughout(id, name, value));
      Draft draft = Draft.of(target, target.cib());
      if (name.equals("target-role")) {
        boolean stops = value.equals("Stopped");
        if (!stops) {
          TemporaryStop.lift(draft, id)
              .forEach(stop -> target.note("this ends the temporary stop " + stop));
        }
        target.expect(stops ? GoalState.stopped(id) : GoalState.started(id, 1));
      }
      SettingWriter.setThroughout(draft, id, name, value);

      target.merge(draft.cib());
      return id;
    };
  }

  /** Bans a resource from a node if {@code ban} is true, and otherwise moves it there. */
  public static Action<Placed> place(boolean ban, String id, String node, Term term) {
    return target -> {
      Element _ = resource(target, id);
      MoveOrBanConstraint constraint =
          new MoveOrBanConstraint(
              ban, id, CibFragments.knownNode(target.cib(), node), false, term.end());
      Draft draft = Draft.of(target, target.cib());
      String made = MoveAndBanConstraints.put(draft, constraint.element(), constraint.node());
      target.merge(draft.cib());
      target.expect(
          ban ? GoalState.off(id, constraint.node()) : GoalState.on(id, constraint.node()));
      term.end()
          .ifPresent(
              end -> target.note(made + " holds until " + end + "; " + id + " may move back then"));

      Plan plan =
          PlanForecast.explained(
              target.access().query(""), term.now().getEpochSecond(), Origin.LIVE);
      Resource moved = PlanExplainer.find(plan, id);
      Node wanted = ban ? null : plan.cluster().node(constraint.node());
      return new Placed(
          made, moved == null ? List.of() : PlanExplainer.of(plan, moved, wanted).answer());
    };
  }

  /** Bans a resource from the one node on which it runs. Fails if no other node would take it. */
  public static Action<Placed> moveAway(String id, Term term) {
    return target -> {
      Element _ = resource(target, id);
      ClusterState cluster = Services.present(target.cib());
      List<String> places = ActivePrimitives.places(cluster, id);
      if (places.size() != 1) {
        throw AdminException.usage(
            id
                + (places.isEmpty() ? " runs nowhere" : " runs on " + String.join(", ", places))
                + ", so there is no one node to leave",
            ActivePrimitives.promoted(cluster, id).isEmpty()
                ? "Name a node to move to, or use 'systole resource ban'."
                : "To move the promoted role, use: systole resource switchover " + id);
      }
      Placed placed = place(true, id, places.getFirst(), term).perform(target);
      Set<String> own =
          ActivePrimitives.instances(cluster, id).stream()
              .flatMap(ActivePrimitives::primitives)
              .map(Resource::configId)
              .collect(toImmutableSet());
      if (target.plan().caused().stream()
          .anyMatch(step ->
              step.kind() == Step.Kind.STOP
                  && own.contains(ActivePrimitives.configuredId(step.resource())))) {
        throw new AdminException(
            AdminException.Kind.UNSAFE,
            id + " would stop, because no other node can run it",
            "Nothing was changed. See 'systole why "
                + id
                + "'. 'systole resource clear' ends earlier bans.");
      }
      return placed;
    };
  }

  /** Removes the constraints that moves and bans of a resource have left, and returns their ids. */
  public static Action<List<String>> clear(String id) {
    return target -> {
      Element _ = resource(target, id);
      Draft draft = Draft.of(target, target.cib());
      List<String> removed = new ArrayList<>(MoveAndBanConstraints.clear(draft, id));
      removed.addAll(TemporaryStop.lift(draft, id));
      target.merge(draft.cib());
      return removed;
    };
  }

  /** Removes the move and ban constraints that pass the filter, and returns their ids. */
  public static List<String> clear(CibAccess access, Element cib, Predicate<Element> meant)
      throws AdminException {
    List<String> ids =
        CibFragments.locations(cib)
            .filter(MoveAndBanConstraints::isManual)
            .filter(meant)
            .map(Element::id)
            .toList();
    if (!ids.isEmpty()) {
      access.edit(ids.stream().map(MoveOrBanConstraint::removal).toArray(Element[]::new));
    }
    return ids;
  }

  private static Element resource(ActionWorkingCopy target, String id) throws AdminException {
    Element cib = target.cib();
    target.concerns(List.of(id));
    return CibFragments.resource(cib, id)
        .orElseThrow(() -> AdminException.noSuch("resource", id, CibFragments.resourceIds(cib)));
  }
}
