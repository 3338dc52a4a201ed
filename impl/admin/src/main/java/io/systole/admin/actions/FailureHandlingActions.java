package io.systole.admin.actions;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.change.Action;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.cib.CibFragments;
import io.systole.cib.history.FailedPrimaryBan;
import io.systole.cib.options.ResourceOption;
import io.systole.kernel.NodeName;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;

/** Pauses a resource's monitors, and lifts the ban that keeps a failed primary stopped. */
public final class FailureHandlingActions {
  private static final String UNTIL = ResourceOption.MONITORS_PAUSED_UNTIL.word();

  private FailureHandlingActions() {}

  /** Pauses the monitors for a limited time, and returns the time at which the pause ends. */
  public static Action<String> pauseMonitors(String id, BasicResourceActions.Term term) {
    String end = term.end().orElseThrow();
    return target -> {
      Resource resource = ActivePrimitives.instances(Services.present(target.cib()), id).getFirst();
      if (resource.isConnection()) {
        throw new AdminException(
            Kind.UNSAFE,
            id + " is the connection to a remote node, and its monitor reports the loss of that",
            "Pause the monitors of the resources on that node.");
      }
      String _ = BasicResourceActions.setMeta(id, UNTIL, end).perform(target);
      target.note("the cluster does not notice a crash of " + id + " until " + end);
      return end;
    };
  }

  /** Ends a pause of the resource's monitors. */
  public static Action<String> resumeMonitors(String id) {
    return BasicResourceActions.setMeta(id, UNTIL, "");
  }

  /**
   * Lifts the bans that keep a clone's failed primaries stopped, and returns the banned nodes.
   * {@code id} may name the clone or a resource in the clone.
   */
  public static Action<List<String>> release(String id, Optional<String> node) {
    return target -> {
      ClusterState cluster = Services.present(target.cib());
      String clone = ActivePrimitives.instances(cluster, id).getFirst().top().id();
      Optional<String> only =
          node.isPresent()
              ? Optional.of(CibFragments.knownNode(target.cib(), node.get()))
              : Optional.empty();
      List<FailedPrimaryBan> holds =
          target.cib().child("configuration").stream()
              .flatMap(configuration -> FailedPrimaryBan.all(configuration).stream())
              .filter(hold -> hold.resource().equals(clone))
              .filter(hold -> only.map(name -> NodeName.same(name, hold.node())).orElse(true))
              .toList();
      target.concerns(List.of(clone));
      if (!holds.isEmpty()) {
        target
            .access()
            .edit(
                holds.stream()
                    .map(one -> MoveOrBanConstraint.removal(one.id()))
                    .toArray(Element[]::new));
      }
      return holds.stream().map(FailedPrimaryBan::node).toList();
    };
  }
}
