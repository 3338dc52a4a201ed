package io.systole.refinement.attributes;

import static io.systole.refinement.graph.Composition.arguments;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.systole.conformance.binding.NodeNumbering;
import io.systole.conformance.tla.Tla;
import io.systole.kernel.NodeName;
import io.systole.kernel.Refusal;
import io.systole.kernel.View;
import io.systole.protocol.attributes.AttributeEdit;
import io.systole.protocol.attributes.AttributeKey;
import io.systole.protocol.attributes.AttributeTable;
import io.systole.protocol.attributes.AttributesEvent;
import io.systole.protocol.attributes.AttributesMachine;
import io.systole.protocol.attributes.AttributesMessage;
import io.systole.protocol.attributes.AttributesState;
import io.systole.protocol.attributes.ChangeSequenceNumber;
import io.systole.refinement.attributes.AttributesWorld.Manager;
import io.systole.refinement.bus.Bus;
import io.systole.refinement.graph.Bounds;
import io.systole.refinement.graph.Composition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The attribute managers over the bus: {@code spec/attributes/Attributes.tla}, made of the code.
 */
public final class AttributesComposition implements Composition<AttributesWorld> {
  private static final NodeName FIRST = new NodeName("n1");
  private static final AttributeKey KEY = new AttributeKey(FIRST, "a");
  private static final long FIRST_INCARNATION = 5;
  private static final String FIRST_BOOT = "2";

  private final AttributesMachine machine = new AttributesMachine();
  private final Bounds bounds;
  private final NodeNumbering names;
  private final AttributesBinding binding;
  private final Map<AttributesState, Tla> seen = new HashMap<>();
  private final Function<Bus<AttributesMessage>, Tla> buses;

  public AttributesComposition(Bounds bounds) {
    this.bounds = bounds;
    this.names = NodeNumbering.count(bounds.size("Node"));
    this.binding = new AttributesBinding(names);
    this.buses = Bus.values(names, binding::message);
  }

  @Override
  public AttributesWorld initial() {
    return new AttributesWorld(
        ImmutableSortedMap.copyOf(
            Maps.asMap(names.all(), node -> Manager.started(node, FIRST_INCARNATION, FIRST_BOOT))),
        0,
        Bus.noBus(names.all()));
  }

  @Override
  public void moves(AttributesWorld world, Moves<AttributesWorld> moves) {
    for (NodeName node : names.nodes()) {
      world.bus().next(node).ifPresent(item -> receive(world, node, item, moves));
      request(world, node, moves);
      stray(world, node, moves);
      if (world.bus().canLose(node)) {
        moves.may("Lost", arguments("n", names.node(node)), world.with(world.bus().lose(node)));
      }
    }
    sweep(world, moves);
    if (bounds.text("Calm").equals("FALSE")
        || world.bus().inbox().values().stream().allMatch(List::isEmpty)) {
      strike(world, moves);
    }
  }

  private void strike(AttributesWorld world, Moves<AttributesWorld> moves) {
    for (Set<NodeName> members : Sets.powerSet(names.all())) {
      if (members.contains(FIRST) && world.bus().views() < bounds.number("MaxViews")) {
        moves.may(
            "ViewFormed",
            arguments("members", names.nodes(members)),
            world.with(world.bus().formView(ImmutableSortedSet.copyOf(members))));
      }
    }
    if (world.node(FIRST).state().incarnation() == FIRST_INCARNATION
        && world.bus().viewOf(FIRST).isPresent()) {
      restart(world, moves);
    }
  }

  private void receive(
      AttributesWorld world,
      NodeName self,
      Bus.Item<AttributesMessage> item,
      Moves<AttributesWorld> moves) {
    AttributesWorld heard = world.with(world.bus().heard(self));
    switch (item) {
      case Bus.ViewItem<AttributesMessage>(View view) ->
          moves.may(
              "ViewChanged",
              arguments("n", names.node(self)),
              after(heard, self, new AttributesEvent.ViewChanged(view)));
      case Bus.SaidItem<AttributesMessage>(NodeName from, AttributesMessage message) -> {
        AttributesEvent.MessageDelivered event =
            new AttributesEvent.MessageDelivered(from, message);
        moves.may("MessageDelivered", label(world, self, event), after(heard, self, event));
      }
    }
  }

  private void request(AttributesWorld world, NodeName self, Moves<AttributesWorld> moves) {
    if (world.asked() >= bounds.number("MaxChanges")
        || !bounds.set("Asker").contains(names.node(self).toString())) {
      return;
    }
    for (String op : bounds.set("Op")) {
      String inTurn = world.asked() % 2 == 0 ? "SetValue" : "DeleteValue";
      if (sweeps() && !(op.equals(inTurn) && isAtRest(world, self))) {
        continue;
      }
      AttributesEvent event =
          new AttributesEvent.ChangeRequested(world.asked() + 1L, edit(world, self, op));
      moves.may(
          "ChangeRequested",
          arguments("n", names.node(self), "op", Tla.of(op)),
          after(world, self, event));
    }
  }

  private boolean sweeps() {
    return bounds.text("Sweeps").equals("TRUE");
  }

  private static boolean isAtRest(AttributesWorld world, NodeName node) {
    return world.node(node).state().isSynchronised() && world.bus().next(node).isEmpty();
  }

  private void sweep(AttributesWorld world, Moves<AttributesWorld> moves) {
    AttributesState state = world.node(FIRST).state();
    if (sweeps()
        && Objects.requireNonNull(world.bus().inbox().get(FIRST)).stream()
            .allMatch(Bus.ViewItem.class::isInstance)
        && state.isSynchronised()
        && (bounds.text("Calm").equals("TRUE")
            || state.gathering().view().orElseThrow().members().equals(names.all()))
        && state.sweep().isEmpty()
        && state.table().values().containsKey(KEY)
        && state.table().text(KEY).isEmpty()) {
      moves.may(
          "SweepRequested",
          arguments("n", names.node(FIRST)),
          after(world, FIRST, new AttributesEvent.SweepRequested()));
    }
  }

  private static AttributeEdit edit(AttributesWorld world, NodeName self, String op) {
    String boot = Objects.requireNonNull(world.node(self).state().table().boots().get(self)).id();
    return switch (op) {
      case "SetValue" -> new AttributeEdit.SetValue(KEY, self.equals(FIRST) ? boot : "0");
      case "AddToValue" -> new AttributeEdit.AddToValue(KEY, 1);
      case "DeleteValue" -> new AttributeEdit.DeleteValue(KEY);
      case "PurgeNode" -> new AttributeEdit.PurgeNode(FIRST);
      default -> throw new IllegalArgumentException("no edit is called " + op);
    };
  }

  private void stray(AttributesWorld world, NodeName self, Moves<AttributesWorld> moves) {
    AttributesState state = world.node(self).state();
    if (!state.isSynchronised()) {
      return;
    }
    View view = state.gathering().view().orElseThrow();
    for (NodeName from : names.nodes()) {
      AttributesEvent.MessageDelivered event =
          new AttributesEvent.MessageDelivered(
              from,
              view.members().contains(from)
                  ? new AttributesMessage.Snapshot(view.id(), AttributeTable.EMPTY)
                  : new AttributesMessage.Change(
                      new ChangeSequenceNumber(9, 1), edit(world, from, "AddToValue")));
      Map<String, Tla> label = label(world, self, event);
      label.put("m", names.node(from));
      moves.may("MessageStrayed", label, after(world, self, event));
    }
  }

  private void restart(AttributesWorld world, Moves<AttributesWorld> moves) {
    for (String boot : bounds.set("Boots")) {
      for (String clock : bounds.set("Clocks")) {
        long incarnation = Long.parseLong(clock);
        moves.may(
            "Restarted",
            arguments("boot", Tla.of(Long.parseLong(boot)), "inc", Tla.of(incarnation)),
            world
                .with(FIRST, Manager.started(FIRST, incarnation, boot))
                .with(world.bus().leave(FIRST)));
      }
    }
  }

  private Map<String, Tla> label(
      AttributesWorld world, NodeName self, AttributesEvent.MessageDelivered event) {
    Optional<Refusal> refusal = machine.step(world.node(self).state(), event).refusal();
    return arguments(
        "n", names.node(self),
        "kind", Tla.of(event.message().getClass().getSimpleName()),
        "o", Tla.of(refusal.map(Refusal::name).orElse("Taken")));
  }

  private AttributesWorld after(AttributesWorld world, NodeName self, AttributesEvent event) {
    return world.after(self, event, machine.step(world.node(self).state(), event));
  }

  @Override
  public Map<String, Tla> variables(AttributesWorld world) {
    return Map.of(
        "node", each(world, node -> seen.computeIfAbsent(node.state(), binding::state)),
        "known", each(world, node -> AttributesBinding.text(node.known())),
        "open", each(world, node -> Tla.set(node.open().stream().map(Tla::of).toList())),
        "answers", each(world, node -> Tla.of(node.answers())),
        "asked", Tla.of(world.asked()),
        "bus", buses.apply(world.bus()));
  }

  private Tla each(AttributesWorld world, Function<Manager, Tla> variable) {
    return AttributesBinding.map(world.nodes(), names::node, variable);
  }
}
