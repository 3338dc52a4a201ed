package io.systole.refinement.recovery;

import static io.systole.refinement.graph.Composition.arguments;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.LedgerEntry;
import io.systole.conformance.tla.Tla;
import io.systole.kernel.Refusal;
import io.systole.kernel.Step;
import io.systole.protocol.operations.Ledger;
import io.systole.protocol.operations.LedgerEffect;
import io.systole.protocol.operations.LedgerEntryOutcome;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.operations.LedgerState;
import io.systole.refinement.graph.Bounds;
import io.systole.refinement.graph.Composition;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** {@code spec/recovery/Ledger.tla}, made of the ledger's machine. */
public final class LedgerComposition implements Composition<LedgerWorld> {
  private static final Ledger MACHINE = new Ledger();
  private static final String NO_SCENARIO = "none";
  private static final LedgerEvent.LedgerOpened NO_HANDOVER =
      new LedgerEvent.LedgerOpened(ImmutableList.of(), ImmutableList.of());

  private final ImmutableSortedSet<String> scenarios;
  private final boolean disturbed;

  public LedgerComposition(Bounds bounds) {
    scenarios = bounds.set("Scenarios");
    disturbed = bounds.text("Disturbed").equals("TRUE");
  }

  @Override
  public LedgerWorld initial() {
    return beginning(NO_SCENARIO);
  }

  @Override
  public Map<String, Tla> variables(LedgerWorld world) {
    return world.variables();
  }

  @Override
  public void moves(LedgerWorld world, Composition.Moves<LedgerWorld> moves) {
    if (world.scenario().equals(NO_SCENARIO)) {
      for (String name : scenarios) {
        moves.may("ScenarioChosen", arguments("name", Tla.of(name)), beginning(name));
      }
    } else if (!world.does().isEmpty()) {
      moves.may("EffectsCarriedOut", arguments(), world.withEffectsCarriedOut());
    } else {
      ofOrders(world, moves);
      if (disturbed) {
        ofDisturbances(world, moves);
      }
    }
  }

  private static LedgerWorld beginning(String scenario) {
    LedgerState open = MACHINE.step(LedgerState.CLOSED, NO_HANDOVER).state();
    LedgerState first =
        ClaimScenarios.named(scenario)
            .flatMap(LedgerScenario::claims)
            .map(claims -> MACHINE.step(open, claims).state())
            .orElse(open);
    return new LedgerWorld(
        scenario,
        first,
        ImmutableList.of(),
        ImmutableSet.of(),
        ImmutableSet.of(),
        ImmutableSet.of(),
        NO_HANDOVER);
  }

  private void ofOrders(LedgerWorld world, Composition.Moves<LedgerWorld> moves) {
    LedgerScenario scenario = LedgerScenario.named(world.scenario());
    for (int number = 1; number <= scenario.orders().size(); number++) {
      TransitionKey key = LedgerScenario.key(number);
      if (!world.requested().contains(key)) {
        LedgerEvent event = new LedgerEvent.OrderRequested(scenario.request(number));
        take(world.withRequested(key), event, moves, "key", Tla.of(number));
      }
    }
    for (int i = 0; i < scenario.limits().size(); i++) {
      LedgerEvent event = new LedgerEvent.DispatchDue(scenario.limits().get(i), 0);
      take(world, event, moves, "limits", Tla.of(i + 1L));
    }
    for (int number = 1; number <= scenario.events().size(); number++) {
      if (!world.happened().contains(number)) {
        LedgerWorld next =
            world
                .withHappened(number)
                .after(MACHINE.step(world.node(), scenario.events().get(number - 1)));
        moves.may("Happens", arguments("number", Tla.of(number)), next);
      }
    }
    take(world, new LedgerEvent.LedgerWritten(), moves);
    for (TransitionKey key : world.requested()) {
      for (LedgerEntryOutcome ending : possibleEndings(world.scenario())) {
        LedgerEvent event = new LedgerEvent.OperationEnded(key, ending);
        take(world, event, moves, "key", Tla.of(key.action()), "ending", Tla.of(ending.name()));
      }
    }
  }

  private Set<LedgerEntryOutcome> possibleEndings(String scenario) {
    if (disturbed) {
      return EnumSet.allOf(LedgerEntryOutcome.class);
    }
    return scenario.equals("arrival") || scenario.equals("handover")
        ? EnumSet.of(
            LedgerEntryOutcome.SUCCEEDED, LedgerEntryOutcome.FAILED, LedgerEntryOutcome.UNKNOWN)
        : EnumSet.of(LedgerEntryOutcome.SUCCEEDED);
  }

  private static void ofDisturbances(LedgerWorld world, Composition.Moves<LedgerWorld> moves) {
    take(world.withHandover(NO_HANDOVER), world.handover(), moves);
    LedgerWorld left = world.node().open() ? world.withHandover(handover(world.node())) : world;
    take(left, new LedgerEvent.LedgerClosed(), moves);
    take(world, new LedgerEvent.PlanDropped(), moves);
    for (int n = 1; n <= LedgerScenario.REMOTE; n++) {
      take(world, new LedgerEvent.NodeFenced(LedgerScenario.node(n)), moves, "n", Tla.of(n));
    }
    for (TransitionKey key : world.requested()) {
      take(world, new LedgerEvent.EntryReleased(key), moves, "key", Tla.of(key.action()));
      take(world, new LedgerEvent.DeadlinePassed(key), moves, "key", Tla.of(key.action()));
    }
  }

  private static LedgerEvent.LedgerOpened handover(LedgerState state) {
    return new LedgerEvent.LedgerOpened(
        state.writes().last(),
        state.underWay().stream()
            .map(one -> new LedgerEntry(one.key(), one.call(), one.stage(), false, one.details()))
            .collect(ImmutableList.toImmutableList()));
  }

  private static void take(
      LedgerWorld world,
      LedgerEvent event,
      Composition.Moves<LedgerWorld> moves,
      Object... namesAndValues) {
    Step<LedgerState, LedgerEffect> step = MACHINE.step(world.node(), event);
    Map<String, Tla> label = new TreeMap<>(arguments(namesAndValues));
    label.put("o", Tla.of(step.refusal().map(Refusal::name).orElse("Taken")));
    moves.may(event.getClass().getSimpleName(), label, world.after(step));
  }
}
