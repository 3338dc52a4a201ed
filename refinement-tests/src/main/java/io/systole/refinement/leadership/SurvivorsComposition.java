package io.systole.refinement.leadership;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static io.systole.refinement.graph.Composition.arguments;
import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.systole.cib.lineage.Basis;
import io.systole.cib.lineage.Survivors;
import io.systole.conformance.binding.NodeNumbering;
import io.systole.conformance.tla.Tla;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.protocol.leadership.Part;
import io.systole.protocol.leadership.Part.Fact;
import io.systole.protocol.leadership.PartitionHistory;
import io.systole.protocol.leadership.VoteRules;
import io.systole.protocol.leadership.Votes;
import io.systole.refinement.graph.Bounds;
import io.systole.refinement.graph.Composition;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** {@code spec/leadership/Survivors.tla}, made of the code that finds the basis of a term. */
public final class SurvivorsComposition implements Composition<SurvivorsComposition.World> {

  private static final Memory STARTED = new Memory(PartitionHistory.NONE, ImmutableSortedSet.of());

  private final NodeNumbering names;
  private final Bounds bounds;
  private final ImmutableList<ImmutableSortedSet<NodeName>> views;

  /** The variables of the specification. */
  public record World(
      ImmutableMap<NodeName, Memory> node,
      ImmutableMap<NodeName, Disk> disk,
      ImmutableSet<ImmutableSortedSet<NodeName>> open,
      ImmutableSet<NodeName> current,
      int terms) {

    Memory memory(NodeName name) {
      return requireNonNull(node.get(name));
    }

    World with(NodeName name, Memory memory) {
      return new World(
          ImmutableMap.copyOf(
              Maps.transformEntries(node, (n, old) -> n.equals(name) ? memory : old)),
          disk,
          open,
          current,
          terms);
    }
  }

  /** A controller's memory, with the nodes that it knows to be fenced. */
  public record Memory(PartitionHistory part, ImmutableSortedSet<NodeName> fenced) {}

  /** The numbers of a replica's last term on the trunk and of its last term. */
  public record Disk(int trunk, int term, Optional<Survivors> last) {}

  public SurvivorsComposition(Bounds bounds) {
    this.bounds = bounds;
    this.names = NodeNumbering.count(bounds.size("Node"));
    this.views =
        bounds.set("Parts").stream()
            .map(digits ->
                ImmutableSortedSet.copyOf(
                    digits.chars().mapToObj(digit -> names.nodes().get(digit - '1')).toList()))
            .collect(toImmutableList());
  }

  @Override
  public World initial() {
    Memory inStep =
        new Memory(PartitionHistory.NONE.inStepWith(names.all()), ImmutableSortedSet.of());
    return new World(
        Maps.toMap(names.all(), name -> isDc(name) ? inStep : STARTED),
        Maps.toMap(names.all(), _ -> new Disk(0, 0, Optional.empty())),
        ImmutableSet.of(names.all()),
        names.all(),
        0);
  }

  @Override
  public void moves(World world, Moves<World> moves) {
    for (ImmutableSortedSet<NodeName> nodes : views) {
      Tla part = names.nodes(nodes);
      boolean leads =
          (isMajority(nodes) || basis(world, nodes).isPresent())
              && world.terms < bounds.number("MaxTerms");
      for (Set<NodeName> who : Sets.powerSet(nodes)) {
        if (who.isEmpty() || (leads && (who.size() == 1 || who.equals(nodes)))) {
          moves.may(
              "Round", arguments("nodes", part, "who", names.nodes(who)), round(world, nodes, who));
        }
      }
      if (world.open.contains(nodes)) {
        moves.may(
            "Changed",
            arguments("nodes", part),
            new World(world.node, world.disk, world.open, nodes, world.terms));
      }
      fencings(world, nodes, moves);
    }
    names
        .all()
        .forEach(target ->
            moves.may(
                "Rebooted", arguments("target", names.node(target)), rebooted(world, target)));
  }

  private void fencings(World world, ImmutableSortedSet<NodeName> nodes, Moves<World> moves) {
    ImmutableSortedSet<NodeName> absent =
        ImmutableSortedSet.copyOf(Sets.difference(names.all(), nodes));
    NodeName dc = nodes.first();
    for (NodeName target : absent) {
      World after = rebooted(world, target);
      Memory memory = after.memory(dc);
      moves.may(
          "Fenced",
          arguments("nodes", names.nodes(nodes), "target", names.node(target)),
          after.with(dc, new Memory(memory.part, SortedCollections.with(memory.fenced, target))));
    }
    if (isChosen(Fact.CONFIRMED) && !absent.isEmpty()) {
      moves.may(
          "Confirmed",
          arguments("nodes", names.nodes(nodes)),
          world.with(dc, new Memory(world.memory(dc).part.confirming(absent.first()), absent)));
    }
  }

  private World rebooted(World world, NodeName target) {
    Set<NodeName> others = Sets.difference(names.all(), ImmutableSet.of(target));
    return new World(
            ImmutableMap.copyOf(
                Maps.transformValues(
                    world.node,
                    memory -> new Memory(memory.part.seeing(others, false), memory.fenced))),
            world.disk,
            OpenTerms.after(world.open, ImmutableSortedSet.of(target), false),
            world.current,
            world.terms)
        .with(target, STARTED);
  }

  private World round(World world, ImmutableSortedSet<NodeName> nodes, Set<NodeName> who) {
    Optional<Basis> basis = isMajority(nodes) ? Optional.empty() : basis(world, nodes);
    boolean trunk = basis.filter(Basis::isBranch).isEmpty();
    int term = world.terms + (who.isEmpty() ? 0 : 1);
    Disk stored =
        new Disk(
            trunk ? term : newest(world, nodes).trunk,
            term,
            basis.map(by -> new Survivors(nodes, by)));
    World next =
        new World(
            world.node,
            ImmutableMap.copyOf(
                Maps.transformEntries(
                    world.disk, (name, old) -> who.contains(name) ? stored : old)),
            OpenTerms.after(world.open, nodes, who.equals(nodes) && trunk),
            Collections.disjoint(nodes, world.current)
                ? world.current
                : Sets.union(world.current, who).immutableCopy(),
            term);
    for (NodeName name : Sets.filter(nodes, this::isDc)) {
      Memory before = world.memory(name);
      PartitionHistory part =
          before.part.seeing(nodes, !Collections.disjoint(nodes, before.fenced));
      next =
          next.with(
              name,
              new Memory(
                  who.equals(nodes) && isMajority(nodes) ? part.inStepWith(nodes) : part,
                  ImmutableSortedSet.copyOf(Sets.difference(before.fenced, nodes))));
    }
    return next;
  }

  private Optional<Basis> basis(World world, ImmutableSortedSet<NodeName> nodes) {
    Memory dc = world.memory(nodes.first());
    boolean half = new VoteRules(names.all()).isHalf(Votes.NONE, nodes);
    return Part.of(
            nodes,
            newest(world, nodes).last,
            fact ->
                switch (fact) {
                  case RUNS_RESOURCES -> true;
                  case HALF_OF_THE_VOTES -> half;
                  case MINORITY -> !half;
                  case LOWERED_QUORUM, NEEDS_NO_FENCING -> isChosen(fact);
                  case IN_STEP -> dc.part.companions().containsAll(nodes);
                  case ALL_DOWN -> dc.fenced.containsAll(Sets.difference(names.all(), nodes));
                  case FENCED -> !nodes.containsAll(dc.fenced);
                  case CONFIRMED -> !dc.part.confirmedOff().isEmpty();
                })
        .basis();
  }

  private static Disk newest(World world, Set<NodeName> nodes) {
    return Collections.max(
        Maps.filterKeys(world.disk, nodes::contains).values(),
        Comparator.comparingInt(Disk::trunk).thenComparingInt(Disk::term));
  }

  private boolean isChosen(Fact fact) {
    return bounds.text("Choices").contains(fact.name());
  }

  private boolean isDc(NodeName name) {
    return views.stream().anyMatch(nodes -> nodes.first().equals(name));
  }

  private boolean isMajority(Set<NodeName> nodes) {
    return 2 * nodes.size() > names.all().size();
  }

  @Override
  public Map<String, Tla> variables(World world) {
    return ImmutableSortedMap.of(
        "node", Tla.tuple(world.node.values().stream().map(this::memory).toArray(Tla[]::new)),
        "disk", Tla.tuple(world.disk.values().stream().map(this::disk).toArray(Tla[]::new)),
        "open", OpenTerms.value(world.open, names),
        "current", names.nodes(world.current),
        "terms", Tla.of(world.terms));
  }

  private Tla memory(Memory memory) {
    return Tla.record(
        "companions", names.nodes(memory.part.companions()),
        "fenced", names.nodes(memory.fenced),
        "confirmed", Tla.of(!memory.part.confirmedOff().isEmpty()));
  }

  private Tla disk(Disk disk) {
    return Tla.record(
        "trunk",
        Tla.of(disk.trunk),
        "term",
        Tla.of(disk.term),
        "last",
        OpenTerms.survivors(disk.last, names));
  }
}
