package io.systole.simulation;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.NodeState;
import io.systole.cib.store.SetAsideCibStore;
import io.systole.kernel.NodeName;
import io.systole.protocol.cib.CibState;
import io.systole.xml.Element;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * Checks that a part runs its database and takes changes, and that no change is lost in silence.
 */
final class SurvivorChecks {

  private final Simulation run;
  private final Duration patience;
  private final Set<String> acknowledged = new TreeSet<>();
  private int changes;

  SurvivorChecks(Simulation run, Duration patience) {
    this.run = run;
    this.patience = patience;
  }

  /** Sends one change, which the node may refuse. Returns its id. */
  String tryChange(SimNode node) {
    String id = ConfigurationClient.MARKER + ++changes;
    var _ =
        run.chaos()
            .client()
            .send(node, ConfigurationClient.option(id, "1"))
            .thenAccept(answer -> {
              acknowledged.add(id);
              run.chaos().client().acknowledged(node, id, answer);
            });
    return id;
  }

  void carriesOn(Set<NodeName> part) {
    SimNode node = run.node(Iterables.getLast(part).value());
    List<String> sent = new ArrayList<>();
    await(
        part + " take no change",
        () -> {
          sent.add(tryChange(node));
          return !Collections.disjoint(sent, acknowledged);
        });
    await(
        part + " have no primary",
        () -> !Collections.disjoint(part, run.cluster().world().runningOn(SimulatedCib.PRIMARY)));
  }

  /** All nodes have one CIB. Each change is in it, or in a file that its status names. */
  void nothingIsLost(Set<NodeName> all) {
    await(
        all + " have no common term",
        () ->
            all.stream()
                .allMatch(node ->
                    replica(node)
                        .filter(CibState::isTermStored)
                        .flatMap(CibState::view)
                        .filter(view -> view.members().equals(all))
                        .isPresent()));
    run.await(
        Promise.ACKNOWLEDGED_STAYS,
        patience,
        () -> ImmutableList.copyOf(Sets.difference(acknowledged, kept(all))));
    // The others have been seen, and may leave the cluster with their node.
    acknowledged.retainAll(Promises.markers(cib(all)));
  }

  void await(String otherwise, BooleanSupplier done) {
    run.await(
        Promise.SURVIVORS_CARRY_ON,
        patience,
        () -> done.getAsBoolean() ? ImmutableList.of() : ImmutableList.of(otherwise));
  }

  private Set<String> kept(Set<NodeName> all) {
    Cib cib = cib(all);
    Set<String> kept = new TreeSet<>(Promises.markers(cib));
    for (NodeName node : all) {
      cib.nodeState(node).stream()
          .flatMap(Element::descendants)
          .filter(pair -> pair.attribute("name", "").equals(NodeState.SET_ASIDE))
          .flatMap(pair -> Splitter.on(", ").splitToStream(pair.attribute("value", "")))
          .forEach(file -> kept.addAll(Promises.markers(setAside(run.node(node.value()), file))));
    }
    return kept;
  }

  private static Cib setAside(SimNode node, String file) {
    try {
      return Cib.of(
          new SetAsideCibStore(node.disk().folder(node.configuration().state().resolve("cib")))
              .read(file));
    } catch (IOException | CibException e) {
      throw new BrokenPromise(
          Promise.ACKNOWLEDGED_STAYS, file + " of " + node.name() + " can't be read", e);
    }
  }

  private Cib cib(Set<NodeName> all) {
    return replica(all.iterator().next()).map(state -> state.copy().cib()).orElse(Cib.empty());
  }

  private Optional<CibState> replica(NodeName node) {
    return run.node(node.value()).state(Role.CIB, CibState.class);
  }
}
