package io.systole.admin.file;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.access.CibFragments;
import io.systole.admin.change.Action;
import io.systole.admin.change.Target;
import io.systole.cib.CibEdit;
import io.systole.cib.CibVersion;
import io.systole.cib.configuration.ConfigurationEdits;
import io.systole.cib.configuration.ConfigurationFile;
import io.systole.cib.configuration.PendingRevert;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Makes a file the configuration.
 *
 * @param revertAfter the cluster undoes the change if a service that works now does not work then
 */
public record Apply(WantedConfiguration wanted, Optional<Duration> revertAfter)
    implements Action<Apply.Applied> {

  /**
   * The result.
   *
   * @param foreignNodes cluster nodes of the file that this cluster lacks; they are left out
   */
  public record Applied(
      CibVersion version,
      boolean changes,
      List<String> foreignNodes,
      Optional<PendingRevert> revert) {}

  @Override
  public Applied perform(Target target) throws AdminException {
    if (revertAfter.isPresent() && !target.access().isLive()) {
      throw AdminException.usage(
          "only a running cluster can revert a change", "Unset CIB_file and CIB_shadow.");
    }
    Element file = wanted.on(target);
    Element merged = ConfigurationFile.merged(target.cib(), file, !target.access().isLive());
    List<CibEdit> edits = new ArrayList<>(ConfigurationEdits.between(target.cib(), merged));
    Optional<PendingRevert> revert =
        revertAfter
            .filter(_ -> !edits.isEmpty() && target.isRunning())
            .map(time -> order(target.cib(), merged, time));
    revert.ifPresent(order -> edits.addAll(order.edits()));
    Set<String> known =
        CibFragments.nodeNames(merged).stream().map(Ascii::toLowerCase).collect(Collectors.toSet());
    return new Applied(
        target.applyIfUnchanged(edits),
        !edits.isEmpty(),
        CibFragments.nodeNames(file).stream()
            .filter(name -> !known.contains(Ascii.toLowerCase(name)))
            .toList(),
        revert);
  }

  /** Services that the file deletes or stops on purpose do not count. */
  private static PendingRevert order(Element before, Element after, Duration time) {
    ClusterState now = Services.present(before);
    Map<String, Boolean> working = Services.working(now);
    Set<String> running =
        now.resources().stream()
            .filter(one -> one.isPrimitive() && working.getOrDefault(one.top().id(), false))
            .map(Resource::configId)
            .collect(Collectors.toSet());
    ClusterState then = Services.present(after);
    Set<String> wantedThen = Services.working(then).keySet();
    // A service is followed by its primitives, since the file may put them into a new group.
    return new PendingRevert(
        now.now() + time.toSeconds(),
        then.resources().stream()
            .filter(one -> one.isPrimitive() && running.contains(one.configId()))
            .map(one -> one.top().id())
            .filter(wantedThen::contains)
            .distinct()
            .collect(ImmutableList.toImmutableList()));
  }

  /** Cancels the pending revert, and returns whether there was one. */
  public static Action<Boolean> confirm() {
    return target -> {
      boolean pending = PendingRevert.of(target.cib()).isPresent();
      CibVersion _ =
          target.applyIfUnchanged(pending ? List.of(PendingRevert.removal()) : List.of());
      return pending;
    };
  }
}
