package io.systole.daemons.revert;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.Cib;
import io.systole.cib.CibChange;
import io.systole.cib.CibEdit;
import io.systole.cib.CibEditCodec;
import io.systole.cib.CibException;
import io.systole.cib.CibVersion;
import io.systole.cib.configuration.ConfigurationEdits;
import io.systole.cib.configuration.ConfigurationFile;
import io.systole.cib.configuration.PendingRevert;
import io.systole.node.journal.ClusterEvent.RevertDecided;
import io.systole.node.journal.ClusterEvent.RevertOutcome;
import io.systole.scheduler.simulate.Services;
import io.systole.xml.Element;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Keeps or undoes a change whose deadline has passed. It blocks. Its change is bound to the version
 * that it has read, so only one node's attempt succeeds.
 *
 * <p>It acts with the rights of the cluster. So it undoes only the one change that has stored the
 * order, and only if no administrator has changed anything since.
 */
record RevertAttempt(RevertAttempt.CibManager manager) {

  /** Sends a request to this node's CIB manager. */
  @FunctionalInterface
  interface CibManager {
    Element ask(Element request) throws IOException;
  }

  /** The configurations around the change that has stored the order. */
  private record Step(Cib before, Cib after) {}

  /**
   * Returns the decision, or empty if this node leaves it to another.
   *
   * @param lastResort whether to remove the order if this node's history lacks the change
   */
  Optional<RevertDecided> run(PendingRevert order, boolean lastResort)
      throws IOException, CibException {
    Cib cib = Cib.of(manager.ask(Element.of("query")));
    if (!has(cib, order)) {
      return Optional.empty();
    }
    ImmutableSortedMap<String, Boolean> working = Services.working(Services.present(cib.root()));
    ImmutableList<String> down =
        order.services().stream()
            .filter(service -> !working.getOrDefault(service, true))
            .collect(ImmutableList.toImmutableList());
    if (down.isEmpty()) {
      return commit(cib, List.of(), new RevertDecided(RevertOutcome.KEPT, down));
    }
    Optional<Step> step = step(cib, order);
    if (step.isEmpty()) {
      return lastResort
          ? commit(cib, List.of(), new RevertDecided(RevertOutcome.NO_HISTORY, down))
          : Optional.empty();
    }
    Element applied = ConfigurationFile.exported(step.get().after().root());
    if (!applied.equals(ConfigurationFile.exported(cib.root()))) {
      return commit(cib, List.of(), new RevertDecided(RevertOutcome.SUPERSEDED, down));
    }
    Element restored = ConfigurationFile.merged(cib.root(), step.get().before().root(), false);
    return commit(
        cib,
        ConfigurationEdits.between(cib.root(), restored),
        new RevertDecided(RevertOutcome.REVERTED, down));
  }

  /** Goes back from the present version. A gap could hide that the order was stored anew. */
  private Optional<Step> step(Cib cib, PendingRevert order) throws IOException, CibException {
    CibVersion present = cib.version().ofConfiguration();
    List<Element> entries =
        manager.ask(Element.of("history")).children().stream()
            .dropWhile(entry -> !version(entry).equals(Optional.of(present)))
            .skip(1)
            .toList();
    Cib after = cib;
    for (Element entry : entries) {
      Optional<CibVersion> next =
          version(entry).map(one -> one.afterConfigurationChange().ofConfiguration());
      if (!next.equals(Optional.of(after.version().ofConfiguration()))) {
        return Optional.empty();
      }
      Element whole = manager.ask(Element.of("history", "number", entry.attribute("number", "")));
      Cib before = Cib.of(whole.child("cib").orElse(whole));
      if (!has(before, order)) {
        return Optional.of(new Step(before, after));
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
}
