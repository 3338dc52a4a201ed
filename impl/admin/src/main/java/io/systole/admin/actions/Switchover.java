package io.systole.admin.actions;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.admin.change.Action;
import io.systole.admin.change.ActionWorkingCopy;
import io.systole.admin.change.ChangeStep;
import io.systole.admin.change.GoalState;
import io.systole.admin.change.Outcome;
import io.systole.admin.change.SuccessCriteria;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.edits.TemporaryStop;
import io.systole.cib.CibVersion;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Moves the promoted role of a clone to another running instance, and leaves no constraint behind.
 *
 * @param node the node to promote; empty for the one with the best promotion score
 * @param limit the timeout of each wait for the cluster
 */
public record Switchover(String resource, Optional<String> node, Duration limit)
    implements Action<SwitchoverSourceAndTarget> {

  @Override
  public SwitchoverSourceAndTarget perform(ActionWorkingCopy target) throws AdminException {
    if (!target.access().isLive()) {
      throw AdminException.usage(
          "only a running cluster can switch a role over", "Unset CIB_file and CIB_shadow.");
    }
    Session session = target.session();
    SwitchoverSourceAndTarget route =
        session.cib().ask(new SwitchoverSourceAndTarget.Switch(resource, node), target.cib());
    String id = route.cloneId();
    GoalState goal = GoalState.promoted(id, route.to());
    target.concerns(List.of(id));
    target.expect(goal);
    if (route.isDone()) {
      return route;
    }

    ClusterState before = Services.present(target.cib());
    ImmutableSet<String> primitives =
        ActivePrimitives.primitives(
                ActivePrimitives.instances(before, resource).getFirst().outermost())
            .map(Resource::configId)
            .collect(toImmutableSet());
    ChangeStep.Hold hold =
        target.holdFor(
            route.to(),
            "Ban the promoted role of "
                + id
                + " from "
                + String.join(", ", route.barred())
                + " for at most "
                + limit.toSeconds()
                + " s",
            route.held(target.cib(), TemporaryStop.lasting(before.now(), limit)));
    List<Element> exchange = PromotionScores.exchange(target.cib(), route.scores());
    target.assume(exchange);
    if (!exchange.isEmpty()) {
      target.note(
          "if the agent leaves "
              + route.from()
              + " the higher promotion score, the two scores are exchanged");
    }
    target.await(
        new ChangeStep.Wait(
            id + " to be promoted on " + route.to(), primitives, limit, List.of(goal)));
    target.call(() -> {
      if (PromotionScores.exchangeIn(session.cib(), route.scores())) {
        session
            .caller()
            .notices()
            .accept(
                "note: the promotion scores of "
                    + route.from()
                    + " and "
                    + route.to()
                    + " are exchanged");
      }
    });
    CibVersion _ = target.release(hold, cib -> cib);
    target.await(
        new ChangeStep.Wait(id + " to settle without the ban", primitives, limit, List.of(goal)));
    target.call(() -> reportFailures(session, before, id));
    return route;
  }

  /**
   * Reports the operations that failed during the switchover. For example, some agents fail on
   * purpose on the old primary, which then stays stopped for an administrator to check.
   */
  private static void reportFailures(Session session, ClusterState before, String id)
      throws AdminException {
    SuccessCriteria clone = new SuccessCriteria(ImmutableSet.of(id), ImmutableList.of());
    List<String> known = Outcome.of(before, clone).failures();
    Outcome.of(Services.present(session.cib().query("")), clone).failures().stream()
        .filter(failure -> !known.contains(failure))
        .forEach(
            failure -> session.caller().notices().accept("note: failed meanwhile: " + failure));
  }

  @Override
  public boolean isRepeatable() {
    return true;
  }
}
