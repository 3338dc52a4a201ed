package io.systole.refinement.recovery;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.LedgerEntry;
import io.systole.conformance.binding.LedgerBinding;
import io.systole.conformance.tla.Tla;
import io.systole.kernel.Step;
import io.systole.protocol.operations.LedgerEffect;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.operations.LedgerState;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The variables of {@code spec/recovery/Ledger.tla}. */
public record LedgerWorld(
    String scenario,
    LedgerState node,
    ImmutableList<LedgerEffect> does,
    ImmutableSet<TransitionKey> requested,
    ImmutableSet<Integer> happened,
    ImmutableSet<TransitionKey> deadlines,
    LedgerEvent.LedgerOpened handover) {

  private static final LedgerBinding VALUES =
      new LedgerBinding(
          node -> Tla.of(Integer.parseInt(node.value())),
          TransitionKey::action,
          limits -> LedgerBinding.places(limits.otherPlaces()));

  Map<String, Tla> variables() {
    Tla entries =
        Tla.record(
            "recorded", VALUES.intents(handover.recorded()),
            "reported", VALUES.intents(handover.reported()));
    return ImmutableMap.of(
        "scenario", Tla.of(scenario),
        "node", VALUES.state(node),
        "does", Tla.tuple(does.stream().map(VALUES::effect).toList()),
        "requested", Tla.set(VALUES.keys(requested)),
        "happened", Tla.set(happened.stream().map(number -> Tla.of(number.longValue())).toList()),
        "deadlines", Tla.set(VALUES.keys(deadlines)),
        "handover", entries);
  }

  LedgerWorld after(Step<LedgerState, LedgerEffect> step) {
    return new LedgerWorld(
        scenario, step.state(), step.effects(), requested, happened, deadlines, handover);
  }

  LedgerWorld withRequested(TransitionKey key) {
    ImmutableSet<TransitionKey> more = Sets.union(requested, ImmutableSet.of(key)).immutableCopy();
    return new LedgerWorld(scenario, node, does, more, happened, deadlines, handover);
  }

  LedgerWorld withHappened(int number) {
    ImmutableSet<Integer> more = Sets.union(happened, ImmutableSet.of(number)).immutableCopy();
    return new LedgerWorld(scenario, node, does, requested, more, deadlines, handover);
  }

  LedgerWorld withHandover(LedgerEvent.LedgerOpened next) {
    return new LedgerWorld(scenario, node, does, requested, happened, deadlines, next);
  }

  LedgerWorld withEffectsCarriedOut() {
    Set<TransitionKey> timers = new TreeSet<>(deadlines);
    for (LedgerEffect effect : does) {
      if (effect instanceof LedgerEffect.StartDeadline(LedgerEntry intent)) {
        timers.add(intent.key());
      } else if (effect instanceof LedgerEffect.CancelDeadline(TransitionKey key)) {
        timers.remove(key);
      }
    }
    return new LedgerWorld(
        scenario,
        node,
        ImmutableList.of(),
        requested,
        happened,
        ImmutableSet.copyOf(timers),
        handover);
  }

  /** The machine numbers its requests, but only their order has a meaning. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof LedgerWorld world && variables().equals(world.variables());
  }

  @Override
  public int hashCode() {
    return Objects.hash(
        scenario, node.entries(), node.holdings(), node.writes(), does, requested, happened);
  }
}
