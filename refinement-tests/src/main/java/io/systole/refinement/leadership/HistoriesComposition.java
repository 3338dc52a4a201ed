package io.systole.refinement.leadership;

import static com.google.common.collect.ImmutableSet.toImmutableSet;
import static io.systole.refinement.graph.Composition.arguments;
import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.systole.cib.Cib;
import io.systole.cib.edit.CibChange;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.edit.EditResult;
import io.systole.cib.lineage.Basis;
import io.systole.cib.lineage.LinePosition;
import io.systole.cib.lineage.Lineage;
import io.systole.cib.lineage.Survivors;
import io.systole.conformance.binding.NodeNumbering;
import io.systole.conformance.tla.Tla;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.protocol.cib.CibAdoptionRules;
import io.systole.protocol.cib.CibMessage;
import io.systole.protocol.cib.CibState.Copy;
import io.systole.refinement.graph.Bounds;
import io.systole.refinement.graph.Composition;
import io.systole.xml.Digest;
import io.systole.xml.Element;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** {@code spec/leadership/Histories.tla}, made of the code that compares and joins copies. */
public final class HistoriesComposition implements Composition<HistoriesComposition.World> {

  private final NodeNumbering names;
  private final Bounds bounds;

  /** A CIB for each set of changes. */
  private final Map<Set<Integer>, Cib> cibs = new HashMap<>();

  private final Map<Digest, Set<Integer>> contents = new HashMap<>();

  /** The variables of the specification. Each copy has seen only its term. */
  public record World(
      ImmutableMap<NodeName, Copy> copy,
      ImmutableMap<NodeName, Long> seen,
      ImmutableSet<ImmutableSortedSet<NodeName>> open,
      ImmutableSet<Digest> aside,
      int rounds,
      int changes,
      boolean interrupted) {}

  public HistoriesComposition(Bounds bounds) {
    this.bounds = bounds;
    this.names = NodeNumbering.count(bounds.size("Node"));
    for (Set<Integer> changes :
        Sets.powerSet(
            IntStream.rangeClosed(1, bounds.number("MaxChanges"))
                .boxed()
                .collect(toImmutableSet()))) {
      Cib cib = Cib.empty();
      for (int change : changes) {
        CibEdit edit =
            new CibEdit.Create(
                "resources",
                Element.of("primitive", "id", "r" + change, "class", "systemd", "type", "r"));
        cib = ((EditResult.Applied) CibChange.of(edit).applyTo(cib)).cib();
      }
      cibs.put(changes, cib);
      contents.put(cib.configurationDigest(), changes);
    }
  }

  @Override
  public World initial() {
    Epoch first = new Epoch(1, names.all().first());
    Copy copy = new Copy(Cib.empty(), true, first, first, Optional.empty());
    return new World(
        Maps.toMap(names.all(), _ -> copy),
        Maps.toMap(names.all(), _ -> 1L),
        ImmutableSet.of(),
        ImmutableSet.of(),
        0,
        0,
        false);
  }

  @Override
  public void moves(World world, Moves<World> moves) {
    if (world.changes < bounds.number("MaxChanges")) {
      world.open.forEach(nodes ->
          moves.may("Changed", arguments("nodes", names.nodes(nodes)), changed(world, nodes)));
    }
    if (world.rounds < bounds.number("MaxRounds")) {
      for (Set<NodeName> nodes : Sets.powerSet(names.all())) {
        for (Set<NodeName> who :
            Sets.filter(
                Sets.powerSet(nodes),
                some -> some.size() == 1 || (!some.isEmpty() && some.equals(nodes)))) {
          bases(nodes)
              .forEach(basis ->
                  moves.may(
                      "Round",
                      arguments(
                          "nodes",
                          names.nodes(nodes),
                          "who",
                          names.nodes(who),
                          "basis",
                          Tla.of(basis)),
                      round(world, ImmutableSortedSet.copyOf(nodes), who, basis)));
        }
      }
    }
  }

  private Stream<String> bases(Set<NodeName> nodes) {
    boolean majority = 2 * nodes.size() > names.all().size();
    return Stream.of("VOTES", "NONE", "UNFENCED", "TAKEOVER")
        .filter(basis -> basis.equals("VOTES") || bounds.text("Bases").contains(basis))
        .filter(
            basis -> basis.equals("NONE") ? nodes.size() > 1 : majority == basis.equals("VOTES"));
  }

  private static World round(
      World world, ImmutableSortedSet<NodeName> nodes, Set<NodeName> who, String basis) {
    long number = Collections.max(Maps.filterKeys(world.seen, nodes::contains).values()) + 1;
    Epoch epoch = new Epoch(number, nodes.first());
    CibAdoptionRules histories =
        new CibAdoptionRules(
            ImmutableSortedMap.copyOf(
                Maps.transformValues(
                    Maps.filterKeys(world.copy, nodes::contains),
                    copy ->
                        new CibMessage.Summary(
                            epoch, true, copy.summary(), Optional.of(copy.descent())))),
            nodes.first());
    Copy joined = histories.joined(requireNonNull(world.copy.get(histories.source())).cib(), epoch);
    Copy next =
        switch (basis) {
          case "NONE" ->
              new Copy(joined.cib(), true, joined.term(), joined.term(), joined.lineage());
          case "VOTES" -> joined.begun(Optional.empty());
          default -> joined.begun(Optional.of(new Survivors(nodes, Basis.valueOf(basis))));
        };
    ImmutableSet.Builder<Digest> aside = ImmutableSet.<Digest>builder().addAll(world.aside);
    world.copy.forEach((node, copy) -> {
      if (who.contains(node) && copy.isDisplacedBy(joined, node)) {
        aside.add(copy.cib().configurationDigest());
      }
    });
    return new World(
        changing(world.copy, who, _ -> next),
        changing(world.seen, nodes, _ -> number),
        OpenTerms.after(world.open, nodes, who.equals(nodes) && !basis.equals("NONE")),
        aside.build(),
        world.rounds + 1,
        world.changes,
        world.interrupted || !who.equals(nodes));
  }

  private World changed(World world, Set<NodeName> nodes) {
    int change = world.changes + 1;
    return new World(
        changing(
            world.copy,
            nodes,
            copy ->
                copy.with(
                    requireNonNull(
                        cibs.get(
                            Sets.union(holds(copy.cib().configurationDigest()), Set.of(change)))))),
        world.seen,
        world.open,
        world.aside,
        world.rounds,
        change,
        world.interrupted);
  }

  private static <V> ImmutableMap<NodeName, V> changing(
      Map<NodeName, V> all, Set<NodeName> nodes, UnaryOperator<V> change) {
    return ImmutableMap.copyOf(
        Maps.transformEntries(all, (node, old) -> nodes.contains(node) ? change.apply(old) : old));
  }

  private Set<Integer> holds(Digest configuration) {
    return requireNonNull(contents.get(configuration));
  }

  @Override
  public Map<String, Tla> variables(World world) {
    return ImmutableSortedMap.of(
        "copy", Tla.tuple(world.copy.values().stream().map(this::copy).toArray(Tla[]::new)),
        "seen", Tla.tuple(world.seen.values().stream().map(Tla::of).toArray(Tla[]::new)),
        "open", OpenTerms.value(world.open, names),
        "aside", Tla.set(world.aside.stream().map(this::content).toList()),
        "rounds", Tla.of(world.rounds),
        "changes", Tla.of(world.changes),
        "interrupted", Tla.of(world.interrupted));
  }

  private Tla copy(Copy copy) {
    Lineage lineage = copy.descent();
    Tla origin = Tla.record("term", Tla.of(0), "holds", Tla.set(List.of()));
    return Tla.record(
        "holds", content(copy.cib().configurationDigest()),
        "term", epoch(copy.term()),
        "trunk", position(lineage.trunk()),
        "branches", each(Maps.transformValues(lineage.branches(), this::position), origin),
        "takeovers", Tla.of(lineage.takeovers()),
        "survivors", OpenTerms.survivors(lineage.survivors(), names),
        "displaced", each(Maps.transformValues(lineage.displaced(), this::epoch), Tla.of(0)));
  }

  private Tla each(Map<NodeName, Tla> values, Tla otherwise) {
    return Tla.tuple(
        names.all().stream().map(node -> values.getOrDefault(node, otherwise)).toArray(Tla[]::new));
  }

  private Tla position(LinePosition position) {
    return Tla.record("term", epoch(position.term()), "holds", content(position.digest()));
  }

  private Tla content(Digest configuration) {
    return Tla.set(holds(configuration).stream().map(Tla::of).toList());
  }

  private Tla epoch(Epoch epoch) {
    return Tla.of(10 * epoch.number() + names.nodes().indexOf(epoch.coordinator()) + 1);
  }
}
