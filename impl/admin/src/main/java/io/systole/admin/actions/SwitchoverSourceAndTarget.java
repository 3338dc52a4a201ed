package io.systole.admin.actions;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Multisets;
import com.google.common.collect.Sets;
import io.systole.admin.AdminException;
import io.systole.admin.change.GoalState;
import io.systole.admin.change.Outcome;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.cib.PlanForecast;
import io.systole.admin.cib.SavedCib;
import io.systole.admin.edits.Draft;
import io.systole.admin.edits.TemporaryStop;
import io.systole.admin.plan.TransitionSequence;
import io.systole.admin.view.AclVisibility;
import io.systole.admin.view.CibQuestion;
import io.systole.admin.view.CibWithAclUser;
import io.systole.cib.values.Score;
import io.systole.scheduler.Plan;
import io.systole.scheduler.assignment.PromotionReason;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Origin;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The source and destination of a switchover, which moves the promoted role of a clone.
 *
 * @param from the node that gives up the role; equal to {@code to} if the role is there already
 * @param barred the nodes on which no instance may be promoted during the switchover
 */
public record SwitchoverSourceAndTarget(
    String cloneId, String from, String to, List<String> barred, List<PromotionScores> scores) {

  /**
   * Chooses the nodes for a switchover. Fails if the promoted role cannot move, or would not stay
   * on the new node.
   *
   * @param node the node to promote; empty for the one with the best promotion score
   */
  public static SwitchoverSourceAndTarget find(
      CibWithAclUser view, String resource, Optional<String> node) throws AdminException {
    AclVisibility visibility = view.visibility();
    Element _ =
        CibFragments.resource(visibility.seen(), resource)
            .orElseThrow(() ->
                AdminException.noSuch(
                    "resource", resource, CibFragments.resourceIds(visibility.seen())));
    Optional<String> wanted =
        node.isEmpty() ? node : Optional.of(CibFragments.knownNode(visibility.seen(), node.get()));
    if (!visibility.showsState(resource)
        || !CibFragments.nodeNames(view.whole()).stream().allMatch(visibility::shows)) {
      throw AclVisibility.refusal("a switchover");
    }
    try {
      Plan plan = PlanForecast.explained(view.whole(), SavedCib.now(view.whole()), Origin.LIVE);
      SwitchoverSourceAndTarget route =
          choose(plan, promotableClone(plan.cluster(), resource), wanted);
      if (!route.isDone()) {
        route.rehearse(view.whole(), plan.cluster().now());
      }
      return route;
    } catch (AdminException e) {
      throw new AdminException(
          e.kind(), visibility.text(e.getMessage()), visibility.text(e.remedy()));
    }
  }

  public boolean isDone() {
    return from.equals(to);
  }

  Element held(Element cib, TemporaryStop stop) {
    Draft draft = new Draft(cib, Optional.empty());
    stop.banPromotion(draft, cloneId, barred);
    return draft.cib();
  }

  public record Switch(String resource, Optional<String> node)
      implements CibQuestion<SwitchoverSourceAndTarget> {

    @Override
    public Class<SwitchoverSourceAndTarget> result() {
      return SwitchoverSourceAndTarget.class;
    }

    @Override
    public SwitchoverSourceAndTarget answer(CibWithAclUser view) throws AdminException {
      return SwitchoverSourceAndTarget.find(view, resource, node);
    }
  }

  private static Resource promotableClone(ClusterState cluster, String id) throws AdminException {
    Resource top = ActivePrimitives.instances(cluster, id).getFirst().outermost();
    if (!top.isClone() || !top.promotable()) {
      throw AdminException.usage(
          id + " is no promotable clone",
          top.isBundle()
              ? "For a bundle, use: crm_resource --move --promoted"
              : "To move it, use: systole resource move " + id);
    }
    if (!ActivePrimitives.primitives(top).allMatch(one -> one.status().managed())) {
      throw refusal(
          top.id() + " is not managed on all nodes", "The cluster would not demote or promote it.");
    }
    return top;
  }

  private static SwitchoverSourceAndTarget choose(Plan plan, Resource clone, Optional<String> node)
      throws AdminException {
    List<String> promoted = ActivePrimitives.promoted(plan.cluster(), clone.id());
    if (promoted.isEmpty()) {
      throw refusal(clone.id() + " is promoted nowhere", "See: systole why " + clone.id());
    }
    if (node.filter(promoted::contains).isPresent()) {
      return new SwitchoverSourceAndTarget(
          clone.id(), node.get(), node.get(), List.of(), List.of());
    }
    List<Resource> byScore =
        clone.children().stream()
            .filter(one -> ActivePrimitives.nodes(one).size() == 1)
            .sorted(
                Comparator.comparingInt(one ->
                    -plan.assignment()
                        .promotion(one)
                        .map(PromotionReason::score)
                        .orElse(-Score.INFINITY)))
            .toList();
    Resource young =
        replica(
            plan,
            clone,
            byScore.stream().filter(one -> !promoted.contains(place(one))).toList(),
            node);
    Resource old =
        byScore.reversed().stream()
            .filter(one -> !ActivePrimitives.nodes(List.of(one), true).isEmpty())
            .findFirst()
            .orElseThrow(() -> refusal(clone.id() + " is being recovered", "See: systole status"));
    return new SwitchoverSourceAndTarget(
        clone.id(),
        place(old),
        place(young),
        plan.cluster().nodes().stream()
            .map(Node::name)
            .filter(name ->
                name.equals(place(old)) || !(promoted.contains(name) || name.equals(place(young))))
            .toList(),
        PromotionScores.of(old, young));
  }

  private static Resource replica(
      Plan plan, Resource clone, List<Resource> replicas, Optional<String> node)
      throws AdminException {
    List<String> obstacles = new ArrayList<>();
    for (Resource one : replicas) {
      if (node.map(place(one)::equals).orElse(true)) {
        Optional<String> obstacle = obstacle(plan, one);
        if (obstacle.isEmpty()) {
          return one;
        }
        obstacles.add("on " + place(one) + ": " + obstacle.get());
      }
    }
    String remedy = "See: systole why " + clone.id();
    if (obstacles.isEmpty()) {
      throw refusal(
          clone.id()
              + node.map(name -> " does not run on " + name)
                  .orElse(" has no running instance that is not promoted"),
          remedy);
    }
    throw refusal(clone.id() + " cannot be promoted " + String.join("; ", obstacles), remedy);
  }

  private static Optional<String> obstacle(Plan plan, Resource instance) {
    if (ActivePrimitives.primitives(instance)
        .anyMatch(one -> one.status().failed() || one.status().running().isEmpty())) {
      return Optional.of("the instance has failed, or runs only in part");
    }
    Optional<PromotionReason> promotion = plan.assignment().promotion(instance);
    if (promotion.isEmpty()
        || !ActivePrimitives.nodes(instance).contains(plan.assignment().location(instance))) {
      return Optional.of("the instance is about to stop");
    }
    return switch (promotion.get().cause()) {
      case PROMOTED, HELD, ENOUGH -> Optional.empty();
      case LIMITED -> Optional.of("its target-role or a failure keeps it unpromoted");
      case COLOCATION ->
          Optional.of(
              "the constraint "
                  + promotion.get().colocation()
                  + " ties the role to another resource");
      case NO_SCORE ->
          Optional.of("its agent has given no promotion score, so the replica is not ready");
      case NEGATIVE_SCORE ->
          Optional.of(
              "its promotion score is negative: the agent finds the replica unfit, or a"
                  + " constraint forbids it");
      case NODE -> Optional.of("the node can take no promoted instance");
      case RECOVERY -> Optional.of("a recovery that has begun has to end first");
      case FROZEN -> Optional.of("the cluster has no quorum");
    };
  }

  private void rehearse(Element cib, long now) throws AdminException {
    Element scored =
        CibWithAclUser.of(cib)
            .changed(Element.of("change").withChildren(PromotionScores.exchange(cib, scores)))
            .whole();
    TransitionSequence during =
        TransitionSequence.of(
            held(scored, TemporaryStop.lasting(now, Outcome.DEFAULT_LIMIT)), now, Origin.LIVE);
    if (!GoalState.promoted(cloneId, to).isReached(during.rest())) {
      throw refusal(
          "the constraints do not let " + cloneId + " be promoted on " + to, locations(cib));
    }
    ClusterState after = during.then(scored).rest();
    if (!GoalState.promoted(cloneId, to).isReached(after)) {
      throw refusal(
          "the promoted role of "
              + cloneId
              + " would not stay on "
              + to
              + ": the constraints prefer another node",
          locations(cib));
    }
    Set<String> lost =
        Multisets.difference(
                ActivePrimitives.active(TransitionSequence.of(cib, now, Origin.LIVE).rest()),
                ActivePrimitives.active(after))
            .elementSet();
    if (!lost.isEmpty()) {
      throw refusal(
          String.join(", ", lost) + " could not follow the promoted role to " + to,
          "See: systole why " + lost.iterator().next() + " on " + to);
    }
  }

  private String locations(Element cib) {
    ImmutableList<Element> all =
        cib.at("configuration", "constraints").map(Element::children).orElse(ImmutableList.of());
    Set<String> near = Sets.newHashSet(cloneId);
    all.stream()
        .filter(one -> one.is("rsc_colocation") && one.attribute("with-rsc", "").equals(cloneId))
        .forEach(one -> near.add(one.attribute("rsc", "")));
    List<String> ids =
        CibFragments.locations(cib)
            .filter(one -> near.contains(one.attribute("rsc", "")))
            .map(Element::id)
            .toList();
    return ids.isEmpty()
        ? "See: systole constraint list"
        : "Check " + String.join(", ", ids) + ". 'systole resource clear' ends a move.";
  }

  private static String place(Resource instance) {
    return ActivePrimitives.nodes(instance).getFirst().name();
  }

  private static AdminException refusal(String problem, String remedy) {
    return new AdminException(
        AdminException.Kind.UNSAFE, problem, "Nothing was changed. " + remedy);
  }
}
