package io.systole.admin.file;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.change.Action;
import io.systole.admin.change.ActionWorkingCopy;
import io.systole.admin.change.UnvalidatedAction;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.cib.PlanForecast;
import io.systole.admin.validation.AgentValidationMode;
import io.systole.admin.view.UnreadableElementGuard;
import io.systole.cib.CibVersion;
import io.systole.cib.configuration.ConfigurationEdits;
import io.systole.cib.configuration.ConfigurationMerge;
import io.systole.cib.configuration.PendingRevert;
import io.systole.cib.edit.CibEdit;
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
 * The action that replaces the configuration with the content of a file.
 *
 * @param revertAfter the time that working services get to recover from the change. If a service is
 *     down after this time, the cluster undoes the change
 * @param force whether to accept errors that {@code verify} reports, and values that agents reject
 */
public record Apply(WantedConfiguration wanted, Optional<Duration> revertAfter, boolean force)
    implements Action<Apply.Applied> {

  public Apply(WantedConfiguration wanted, Optional<Duration> revertAfter) {
    this(wanted, revertAfter, false);
  }

  public Apply forced() {
    return new Apply(wanted, revertAfter, true);
  }

  /**
   * The result of applying a file.
   *
   * @param foreignNodes cluster nodes of the file that this cluster lacks; they are left out
   */
  public record Applied(
      CibVersion version,
      boolean changes,
      List<String> foreignNodes,
      Optional<PendingRevert> revert) {}

  @Override
  public Applied perform(ActionWorkingCopy target) throws AdminException {
    if (revertAfter.isPresent() && !target.access().isLive()) {
      throw AdminException.usage(
          "only a running cluster can revert a change", "Unset CIB_file and CIB_shadow.");
    }
    var _ = target.session().cib().askIfRestricted(new UnreadableElementGuard.Owners());
    Element file = wanted.on(target);
    Element merged = merged(target, file);
    target.tolerate(_ -> force);
    List<CibEdit> edits = new ArrayList<>(ConfigurationEdits.between(target.cib(), merged));
    Optional<PendingRevert> revert =
        revertAfter
            .filter(_ -> !edits.isEmpty())
            .map(time -> pendingRevert(target.cib(), merged, time));
    if (revert.isPresent()) {
      requireRecoveryFromLastChange(target.cib());
      edits.addAll(revert.get().edits());
    }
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

  @Override
  public AgentValidationMode agentCheck() {
    return AgentValidationMode.unless(force);
  }

  @Override
  public Applied executed(Applied planned, CibVersion version) {
    return new Applied(version, planned.changes(), planned.foreignNodes(), planned.revert());
  }

  /** The CIB with the wanted configuration merged in. Values that programs set are kept. */
  public static Element merged(ActionWorkingCopy target, Element wanted) {
    ConfigurationMerge merge =
        new ConfigurationMerge(target.cib(), wanted, !target.access().isLive());
    Element merged = merge.merged();
    merge.notes(merged).forEach(target::note);
    target.concerns(CibFragments.resourceIds(merged));
    return merged;
  }

  /**
   * Fails if the previous {@code apply} still has a pending revert and a service has not recovered.
   * The current configuration may then be broken, so it is not safe as the target of another
   * revert.
   */
  private static void requireRecoveryFromLastChange(Element cib) throws AdminException {
    List<String> guarded =
        PendingRevert.of(cib).map(PendingRevert::services).orElse(ImmutableList.of());
    ClusterState cluster = Services.present(cib);
    Map<String, Boolean> working = Services.working(cluster);
    Set<String> busy = guarded.isEmpty() ? Set.of() : PlanForecast.busy(cib, cluster.now());
    for (Resource service : cluster.topLevel()) {
      if (guarded.contains(service.id())
          && (!working.getOrDefault(service.id(), true)
              || ActivePrimitives.primitives(service)
                  .anyMatch(one -> busy.contains(one.configId())))) {
        throw new AdminException(
            AdminException.Kind.UNSAFE,
            "a revert is pending, and " + service.id() + " has not recovered from that change",
            "Nothing was changed. Wait for the revert, go back by 'systole cib revert', or"
                + " cancel it by 'systole apply --confirm'.");
      }
    }
  }

  /**
   * Builds the automatic revert for this change. The revert happens if a service works before the
   * change but is down at the deadline. Services that the file deletes or stops are ignored.
   */
  private static PendingRevert pendingRevert(Element before, Element after, Duration time) {
    ClusterState now = Services.present(before);
    Map<String, Boolean> working = Services.working(now);
    Set<String> running =
        now.resources().stream()
            .filter(one -> one.isPrimitive() && working.getOrDefault(one.top().id(), false))
            .map(Resource::configId)
            .collect(Collectors.toSet());
    ClusterState then = Services.present(after);
    Set<String> wantedThen = Services.working(then).keySet();
    long deadline = now.now() + time.toSeconds();
    // The cluster identifies a revert by its deadline, so add 1 s if the old one has the same.
    boolean taken = PendingRevert.of(before).filter(old -> old.deadline() == deadline).isPresent();
    // The new configuration may give a service another id, for example by cloning it. So recognize
    // the running services by their primitives' ids.
    return new PendingRevert(
        taken ? deadline + 1 : deadline,
        then.resources().stream()
            .filter(one -> one.isPrimitive() && running.contains(one.configId()))
            .map(one -> one.top().id())
            .filter(wantedThen::contains)
            .distinct()
            .collect(ImmutableList.toImmutableList()));
  }

  /** Restores the configuration of a backup, without validation by {@code verify} or agents. */
  public static Action<Applied> restoring(Element cib) throws AdminException {
    return new UnvalidatedAction<>(
        new Apply(WantedConfiguration.ofXml(cib), Optional.empty()).forced());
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
