package io.systole.refinement.leadership;

import static io.systole.refinement.graph.Composition.arguments;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.systole.conformance.binding.NodeNumbering;
import io.systole.conformance.tla.Tla;
import io.systole.kernel.NodeName;
import io.systole.protocol.cib.Keepers;
import io.systole.protocol.leadership.VoteRules;
import io.systole.protocol.leadership.Votes;
import io.systole.refinement.graph.Bounds;
import io.systole.refinement.graph.Composition;
import io.systole.refinement.leadership.HandoverWorld.Controller;
import io.systole.refinement.leadership.HandoverWorld.Node;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** {@code spec/leadership/Handover.tla}, made of the code that counts and moves votes. */
public final class HandoverComposition implements Composition<HandoverWorld> {

  private final NodeNumbering names;
  private final ImmutableSortedSet<NodeName> all;
  private final VoteRules rules;
  private final Bounds bounds;

  public HandoverComposition(Bounds bounds) {
    this.bounds = bounds;
    this.names = NodeNumbering.count(bounds.size("Node"));
    this.all = names.all();
    this.rules = new VoteRules(all);
  }

  @Override
  public HandoverWorld initial() {
    return new HandoverWorld(
        ImmutableSortedMap.copyOf(Maps.toMap(all, _ -> Node.started(Votes.NONE))), all);
  }

  @Override
  public void moves(HandoverWorld world, Moves<HandoverWorld> moves) {
    for (Set<NodeName> some : Sets.powerSet(all)) {
      if (!some.isEmpty()) {
        rounds(world, ImmutableSortedSet.copyOf(some), moves);
        change(world, ImmutableSortedSet.copyOf(some), moves);
      }
    }
    for (NodeName name : all) {
      Map<String, Tla> named = arguments("n", names.node(name));
      if (world.up(name)) {
        moveVotes(world, name, moves);
        learn(world, name, moves);
        moves.may("Stopped", named, world.with(name, world.node(name).stopped()));
        if (all.size() == 2) {
          moves.may("Fenced", named, fencedBy(world, name));
        }
      } else {
        moves.may("Booted", named, world.with(name, Node.started(world.node(name).disk())));
      }
    }
  }

  private void rounds(
      HandoverWorld world, ImmutableSortedSet<NodeName> nodes, Moves<HandoverWorld> moves) {
    if (!nodes.stream().allMatch(world::up)) {
      return;
    }
    Votes reported =
        nodes.stream().map(n -> world.controller(n).known()).reduce(Votes.NONE, Votes::merged);
    Set<NodeName> withheld = Sets.filter(nodes, n -> world.controller(n).moves().isPresent());
    Optional<Keepers> decision =
        rules.keepers(reported, nodes, withheld).or(() -> alone(world, nodes.first()));
    for (Set<NodeName> who : Sets.powerSet(nodes)) {
      if (!who.isEmpty() && decision.filter(keepers -> keepers.areAmong(who)).isEmpty()) {
        continue;
      }
      HandoverWorld next =
          new HandoverWorld(
              world.nodes(), ImmutableSortedSet.copyOf(Sets.union(world.current(), who)));
      for (NodeName name : nodes) {
        Controller before = world.controller(name);
        Controller after =
            new Controller(
                reported,
                before.moves(),
                before.inStep() || (all.size() == 2 && who.equals(all)),
                before.fenced() && !nodes.equals(all));
        next =
            next.with(
                name, world.node(name).with(after).in(decision.filter(_ -> who.contains(name))));
      }
      moves.may("Round", arguments("nodes", names.nodes(nodes), "who", names.nodes(who)), next);
    }
  }

  private Optional<Keepers> alone(HandoverWorld world, NodeName dc) {
    Controller memory = world.controller(dc);
    ImmutableSortedSet<NodeName> alone = ImmutableSortedSet.of(dc);
    OneOfTwo part =
        new OneOfTwo(dc, rules.isHalf(memory.intended(), alone), memory.inStep(), memory.fenced());
    return Optional.of(new Keepers(alone, 1)).filter(_ -> part.mayLead(/* ledAlone= */ false));
  }

  private void change(
      HandoverWorld world, ImmutableSortedSet<NodeName> who, Moves<HandoverWorld> moves) {
    Optional<Keepers> term = world.node(who.first()).term();
    if (term.filter(keepers -> keepers.areAmong(who)).isPresent()
        && who.stream().allMatch(name -> world.node(name).term().equals(term))) {
      moves.may(
          "Changed", arguments("who", names.nodes(who)), new HandoverWorld(world.nodes(), who));
    }
  }

  private void moveVotes(HandoverWorld world, NodeName name, Moves<HandoverWorld> moves) {
    Optional<Keepers> term = world.node(name).term().filter(Keepers::isUnanimous);
    if (term.isEmpty()) {
      return;
    }
    Votes before = world.controller(name).intended();
    Tla n = names.node(name);
    for (Set<NodeName> others :
        Sets.powerSet(Sets.difference(term.get().nodes(), ImmutableSortedSet.of(name)))) {
      moving(world, name, rules.handedOver(before, name, ImmutableSortedSet.copyOf(others)))
          .ifPresent(
              next -> moves.may("Leaves", arguments("n", n, "rest", names.nodes(others)), next));
      moving(world, name, rules.returned(before, name, others))
          .ifPresent(
              next -> moves.may("Returns", arguments("n", n, "owners", names.nodes(others)), next));
    }
  }

  private Optional<HandoverWorld> moving(HandoverWorld world, NodeName name, Votes after) {
    Controller memory = world.controller(name);
    boolean bounded = all.stream().allMatch(owner -> after.of(owner).moves() <= mostMoves(owner));
    return Optional.of(world.with(name, memory.with(memory.known(), Optional.of(after))))
        .filter(_ -> bounded && !after.equals(memory.intended()));
  }

  private int mostMoves(NodeName owner) {
    String number = Integer.toString(names.nodes().indexOf(owner) + 1);
    return bounds.set("Movable").contains(number) ? bounds.number("MaxMoves") : 0;
  }

  private void learn(HandoverWorld world, NodeName name, Moves<HandoverWorld> moves) {
    Node node = world.node(name);
    Controller memory = world.controller(name);
    Tla n = names.node(name);
    Votes intended = memory.intended();
    if (!node.disk().equals(intended)) {
      Controller after = memory.with(intended, Optional.empty());
      moves.may(
          "Stored",
          arguments("n", n),
          world.with(name, new Node(Optional.of(after), intended, node.term())));
    }
    for (NodeName from : Sets.filter(all, world::up)) {
      Votes known = memory.known().merged(world.controller(from).known());
      if (!known.equals(memory.known())) {
        moves.may(
            "Received",
            arguments("n", n, "from", names.node(from)),
            world.with(name, memory.with(known, memory.moves())));
      }
    }
  }

  private HandoverWorld fencedBy(HandoverWorld world, NodeName name) {
    NodeName other = name.equals(all.first()) ? all.last() : all.first();
    Controller memory = world.controller(name);
    return world
        .with(name, new Controller(memory.known(), memory.moves(), memory.inStep(), true))
        .with(other, world.node(other).stopped().in(Optional.empty()));
  }

  @Override
  public Map<String, Tla> variables(HandoverWorld world) {
    Map<String, Tla> variables = new TreeMap<>();
    variables.put(
        "node", each(name -> world.node(name).controller().map(this::memory).orElse(Tla.tuple())));
    variables.put("disk", each(name -> votes(world.node(name).disk())));
    variables.put(
        "term", each(name -> world.node(name).term().map(this::keepers).orElse(Tla.tuple())));
    variables.put("current", names.nodes(world.current()));
    return variables;
  }

  private Tla each(Function<NodeName, Tla> value) {
    return Tla.tuple(all.stream().map(value).toArray(Tla[]::new));
  }

  private Tla memory(Controller memory) {
    return Tla.record(
        "known", votes(memory.known()),
        "moves", memory.moves().map(this::votes).orElse(Tla.tuple()),
        "inStep", Tla.of(memory.inStep()),
        "fenced", Tla.of(memory.fenced()));
  }

  private Tla votes(Votes votes) {
    return each(owner ->
        Tla.record(
            "moves",
            Tla.of(votes.of(owner).moves()),
            "holder",
            names.node(votes.of(owner).holder())));
  }

  private Tla keepers(Keepers keepers) {
    return Tla.record("nodes", names.nodes(keepers.nodes()), "needed", Tla.of(keepers.needed()));
  }
}
