package io.systole.daemons.revert;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.Author;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.CibVersion;
import io.systole.cib.configuration.ConfigurationEdits;
import io.systole.cib.configuration.ConfigurationMerge;
import io.systole.cib.configuration.PendingRevert;
import io.systole.cib.configuration.SettingAuthors;
import io.systole.cib.configuration.TemporaryChanges;
import io.systole.cib.edit.CibChange;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.edit.CibEditCodec;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.cib.values.Values;
import io.systole.node.journal.ClusterEvent.RevertDecided;
import io.systole.node.journal.ClusterEvent.RevertOutcome;
import io.systole.scheduler.LivePlan;
import io.systole.scheduler.Plan;
import io.systole.scheduler.simulate.HiddenStopFailure;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Origin;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Makes one attempt to keep or undo a configuration change. An administrator can give a change a
 * deadline and a list of services, stored in the CIB as a "pending revert". The change is undone if
 * one of these services is down at the deadline. The methods block. Several nodes may try, but only
 * one succeeds, because a write requires the CIB version that was read.
 *
 * <p>The attempt has the rights of the cluster. To limit that power, it undoes only the change that
 * added the pending revert. It undoes nothing if an administrator has made a later change.
 *
 * @param reverted receives the time of a change that was undone, and the services that were down
 */
record RevertAttempt(RevertAttempt.Daemon manager, BiConsumer<Instant, List<String>> reverted) {

  /** Sends a request to a daemon of this node. */
  @FunctionalInterface
  interface Daemon {
    Element ask(Element request) throws IOException;
  }

  /** The change to undo: the CIB before it, the CIB after it, and when the change was made. */
  private record Step(Cib before, Cib after, Instant time) {}

  /**
   * Undoes the change if a service listed in the pending revert is down, and otherwise keeps the
   * change. Returns empty if the decision is postponed or left to another node.
   *
   * @param lastResort applies if this node lacks the old configuration and so cannot undo the
   *     change. True keeps the change; false leaves the decision to another node
   * @param interrupted true if a command has temporarily stopped or moved a resource since the
   *     change. Services that are starting again then get more time
   */
  Optional<RevertDecided> run(PendingRevert order, boolean lastResort, boolean interrupted)
      throws IOException, CibException {
    Cib cib = Cib.of(manager.ask(Element.of("query")));
    if (!has(cib, order)) {
      return Optional.empty();
    }
    ImmutableList<String> down = down(cib, order);
    if (down.isEmpty()) {
      return commit(cib, List.of(), new RevertDecided(RevertOutcome.KEPT, down));
    }
    if (hasTemporaryChange(cib) || (interrupted && areReturning(cib, down))) {
      return Optional.empty();
    }
    Optional<Step> step = step(cib, order);
    if (step.isEmpty()) {
      return lastResort
          ? commit(cib, List.of(), new RevertDecided(RevertOutcome.NO_HISTORY, down))
          : Optional.empty();
    }
    if (PendingRevert.isCancelled(step.get().after().root(), cib.root())) {
      return commit(cib, List.of(), new RevertDecided(RevertOutcome.SUPERSEDED, down));
    }
    Element restored =
        new ConfigurationMerge(cib.root(), step.get().before().root(), false).merged();
    List<CibEdit> edits = new ArrayList<>(ConfigurationEdits.between(cib.root(), restored));
    edits.addAll(
        SettingAuthors.edits(cib.root(), restored, Optional.of(Author.Simple.ADMINISTRATOR)));
    // Removing a resource also removes its on-fail=ignore. A failed stop that this setting has
    // hidden could then get the node fenced. So erase such failures in the same CIB change; a later
    // cleanup would be too late.
    for (HiddenStopFailure failure : HiddenStopFailure.between(cib.root(), restored)) {
      Stream.of(failure.orphan().id(), failure.orphan().configId())
          .distinct()
          .forEach(id -> edits.add(FailureCleanupAfterRevert.erasure(failure.node(), id)));
    }
    Optional<RevertDecided> decision =
        commit(cib, edits, new RevertDecided(RevertOutcome.REVERTED, down));
    reverted.accept(step.get().time(), down);
    return decision;
  }

  /** If an administrator has made a later change, removes the pending revert and undoes nothing. */
  Optional<RevertDecided> dropIfCancelled(PendingRevert order, Cib applied)
      throws IOException, CibException {
    Cib cib = Cib.of(manager.ask(Element.of("query")));
    return PendingRevert.isCancelled(applied.root(), cib.root())
        ? commit(cib, List.of(), new RevertDecided(RevertOutcome.SUPERSEDED, down(cib, order)))
        : Optional.empty();
  }

  private static ImmutableList<String> down(Cib cib, PendingRevert order) {
    ImmutableSortedMap<String, Boolean> working = Services.working(Services.present(cib.root()));
    return order.services().stream()
        .filter(service -> !working.getOrDefault(service, true))
        .collect(ImmutableList.toImmutableList());
  }

  /** Whether a running command has temporarily stopped or moved a resource. */
  static boolean hasTemporaryChange(Cib cib) {
    return !TemporaryChanges.byCommand(cib.root()).isEmpty();
  }

  /** Whether operations are running or planned for these services, and none has failed. */
  private static boolean areReturning(Cib cib, List<String> down) {
    ClusterState now = Services.present(cib.root());
    List<Resource> parts =
        now.resources().stream().filter(one -> down.contains(one.outermost().id())).toList();
    Plan plan =
        LivePlan.of(
            InMemoryCibUpgrade.of(cib.root()),
            read -> ClusterState.read(read, now.now(), Origin.LIVE));
    Set<String> busy = Services.busy(cib.root(), plan);
    return parts.stream().noneMatch(one -> one.status().failed())
        && parts.stream().anyMatch(one -> busy.contains(one.configId()));
  }

  /**
   * Finds the change to undo, by searching the stored configurations from newest to oldest.
   * Automatic changes are not always stored, so the entries' numbers can have gaps. From entry 7 to
   * entry 10, the CIB's epoch must also grow by 3. Otherwise an unknown change may lie between, and
   * the search gives up.
   */
  private Optional<Step> step(Cib cib, PendingRevert order) throws IOException, CibException {
    CibVersion present = cib.version().ofConfiguration();
    List<Element> entries =
        manager.ask(Element.of("history")).children().stream()
            .dropWhile(entry -> !version(entry).equals(Optional.of(present)))
            .toList();
    Cib after = cib;
    for (int at = 1; at < entries.size(); at++) {
      Element entry = entries.get(at);
      long steps = number(entries.get(at - 1)) - number(entry);
      Optional<CibVersion> next =
          version(entry).map(one -> new CibVersion(one.adminEpoch(), one.epoch() + steps, 0));
      if (!next.equals(Optional.of(after.version().ofConfiguration()))) {
        return Optional.empty();
      }
      Element whole = manager.ask(Element.of("history", "number", entry.attribute("number", "")));
      Cib before = Cib.of(whole.child("cib").orElse(whole));
      if (!has(before, order)) {
        return Optional.of(
            new Step(
                before,
                after,
                entries.get(at - 1).attribute("time").map(Instant::parse).orElse(Instant.EPOCH)));
      }
      after = before;
    }
    return Optional.empty();
  }

  private Optional<RevertDecided> commit(Cib cib, List<CibEdit> edits, RevertDecided decision)
      throws IOException {
    CibChange change =
        CibChange.of(
                ImmutableList.<CibEdit>builder().addAll(edits).add(PendingRevert.removal()).build())
            .boundTo(cib.version().ofConfiguration());
    Element _ = manager.ask(CibEditCodec.write(change));
    return Optional.of(decision);
  }

  private static boolean has(Cib cib, PendingRevert order) {
    return PendingRevert.of(cib.root()).equals(Optional.of(order));
  }

  private static Optional<CibVersion> version(Element entry) {
    return CibVersion.parse(entry.attribute("version", "")).map(CibVersion::ofConfiguration);
  }

  private static long number(Element entry) {
    return Values.strictNumber(entry.attribute("number", "")).orElse(0L);
  }
}
