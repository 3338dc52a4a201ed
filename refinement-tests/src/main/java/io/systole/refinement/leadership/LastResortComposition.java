package io.systole.refinement.leadership;

import static io.systole.refinement.graph.Composition.arguments;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.systole.cib.options.OptionValues;
import io.systole.conformance.binding.NodeNumbering;
import io.systole.conformance.tla.Tla;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.protocol.nodes.FencingPolicy;
import io.systole.protocol.nodes.LastResort;
import io.systole.refinement.graph.Bounds;
import io.systole.refinement.graph.Composition;
import java.util.Map;
import java.util.Set;

/** {@code spec/leadership/LastResort.tla}, made of the rule against silent members. */
public final class LastResortComposition implements Composition<LastResortComposition.World> {

  private static final ImmutableList<String> SETTINGS =
      ImmutableList.of("maintenance-mode", "no-fencing", "no-quorum", "priority-fencing-delay");

  private final NodeNumbering names;

  /** The variables of the specification. */
  public record World(
      ImmutableSortedSet<String> settings,
      ImmutableSortedSet<NodeName> members,
      ImmutableSortedSet<NodeName> hung,
      boolean logged) {}

  public LastResortComposition(Bounds bounds) {
    this.names = NodeNumbering.count(bounds.size("Node"));
  }

  @Override
  public World initial() {
    return new World(ImmutableSortedSet.of(), names.all(), ImmutableSortedSet.of(), false);
  }

  @Override
  public void moves(World world, Moves<World> moves) {
    if (world.hung.isEmpty()) {
      SETTINGS.forEach(setting ->
          moves.may(
              "Set",
              arguments("setting", Tla.of(setting)),
              new World(
                  SortedCollections.with(world.settings, setting),
                  world.members,
                  world.hung,
                  world.logged)));
    }
    ImmutableSortedSet<NodeName> voters =
        ImmutableSortedSet.copyOf(Sets.difference(world.members, world.hung));
    if (voters.size() > 1) {
      voters.forEach(node ->
          moves.may(
              "Hangs",
              arguments("n", names.node(node)),
              new World(
                  world.settings,
                  world.members,
                  SortedCollections.with(world.hung, node),
                  world.logged)));
    }
    LastResort rule =
        new LastResort(
            world.members,
            voters,
            !world.settings.contains("no-quorum"),
            FencingPolicy.of(options(world.settings)));
    if (!rule.silent().isEmpty()) {
      boolean declines = rule.objection().isPresent();
      Set<NodeName> left = declines ? world.members : Sets.difference(world.members, rule.silent());
      moves.may(
          "LastCall",
          arguments("n", names.node(rule.requester(names.all().first()))),
          new World(world.settings, ImmutableSortedSet.copyOf(left), world.hung, declines));
    }
  }

  private static OptionValues options(Set<String> settings) {
    return OptionValues.of(
        ImmutableMap.of(
            "fencing-enabled", Boolean.toString(!settings.contains("no-fencing")),
            "maintenance-mode", Boolean.toString(settings.contains("maintenance-mode")),
            "priority-fencing-delay", settings.contains("priority-fencing-delay") ? "15s" : "0"));
  }

  @Override
  public Map<String, Tla> variables(World world) {
    return ImmutableSortedMap.of(
        "settings", Tla.set(world.settings.stream().map(Tla::of).toList()),
        "members", names.nodes(world.members),
        "hung", names.nodes(world.hung),
        "logged", Tla.of(world.logged));
  }
}
